package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How the values of rows in columns are had by who combines them, in loops of its own: a value that is made and combined in one
 * loop needs no object. Its functions only compute, so nobody can tell when they are called, or how often. Thread-safe.
 */
public final class LateValues {

    private static final ClassScopedCache<Object> LOOPS = new ClassScopedCache<>();

    private final RowForm form;
    private final ColumnCode maker;
    private final SerializableFunction<Object, Object> value;
    private final @Nullable SerializableFunction<Object, Object> input;

    LateValues(
            RowForm form,
            ColumnCode maker,
            SerializableFunction<Object, Object> value,
            @Nullable SerializableFunction<Object, Object> input) {
        this.form = form;
        this.maker = maker;
        this.value = value;
        this.input = input;
    }

    /** Makes the rows. */
    public ColumnCode maker() {
        return maker;
    }

    /** Gives the value of a row. */
    public SerializableFunction<Object, Object> value() {
        return value;
    }

    /** Takes from a value what is combined; null for the value itself. */
    public @Nullable SerializableFunction<Object, Object> input() {
        return input;
    }

    /** The loops that something tells from others, which are made if they are not there. */
    public <T> T loops(List<Object> identity, Class<T> type, Supplier<T> made) {
        return type.cast(LOOPS.get(List.of(keyOf(value), keyOf(input), form, this, identity), made::get));
    }

    private static Optional<FunctionKey> keyOf(@Nullable Object function) {
        return Optional.ofNullable(function).flatMap(FunctionKey::of);
    }
}
