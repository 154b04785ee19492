package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An aggregation input that the accumulator evaluates in a loop of its own, so that the JIT can eliminate a value that
 * is created and combined at once. Its functions are pure, so the time and number of calls cannot be observed.
 * Thread-safe.
 *
 * @param assembler creates the rows
 * @param value the function from a row to its value
 * @param input the function from a value to the input, or null if the value is the input
 * @param copied the layout of the input if the functions only copy it from the columns; otherwise null
 */
public record LateValues(
        RowForm form,
        RowAssembler assembler,
        SerializableFunction<Object, Object> value,
        @Nullable SerializableFunction<Object, Object> input,
        @Nullable RowForm copied) {

    private static final ClassScopedCache<Object> LOOPS = new ClassScopedCache<>();

    /** Returns the key that identifies the code of these values in a {@link ClassScopedCache}. */
    public List<Object> key() {
        return List.of(keyOf(value), keyOf(input), form, this);
    }

    /** Returns the cached loops with an identity, creating them if necessary. */
    public <T> T loops(List<Object> identity, Class<T> type, Supplier<T> made) {
        return type.cast(LOOPS.get(List.of(key(), identity), made::get));
    }

    private static Optional<FunctionKey> keyOf(@Nullable Object function) {
        return Optional.ofNullable(function).flatMap(FunctionKey::of);
    }
}
