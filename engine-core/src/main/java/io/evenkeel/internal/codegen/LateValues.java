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
 */
public final class LateValues {

    private static final ClassScopedCache<Object> LOOPS = new ClassScopedCache<>();

    private final RowForm form;
    private final RowAssembler maker;
    private final SerializableFunction<Object, Object> value;
    private final @Nullable SerializableFunction<Object, Object> input;

    LateValues(
            RowForm form,
            RowAssembler maker,
            SerializableFunction<Object, Object> value,
            @Nullable SerializableFunction<Object, Object> input) {
        this.form = form;
        this.maker = maker;
        this.value = value;
        this.input = input;
    }

    /** Returns the code that creates the rows. */
    public RowAssembler maker() {
        return maker;
    }

    /** Returns the function from a row to its value. */
    public SerializableFunction<Object, Object> value() {
        return value;
    }

    /** Returns the function from a value to the input, or null if the value is the input. */
    public @Nullable SerializableFunction<Object, Object> input() {
        return input;
    }

    /** Returns the cached loops with an identity, creating them if necessary. */
    public <T> T loops(List<Object> identity, Class<T> type, Supplier<T> made) {
        return type.cast(LOOPS.get(List.of(keyOf(value), keyOf(input), form, this, identity), made::get));
    }

    private static Optional<FunctionKey> keyOf(@Nullable Object function) {
        return Optional.ofNullable(function).flatMap(FunctionKey::of);
    }
}
