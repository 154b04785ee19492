package io.evenkeel.internal.column;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How the values of rows in columns are had by who combines them, in loops of its own: a value that is made and combined in one
 * loop needs no object. Its functions only compute, so nobody can tell when they are called, or how often. Thread-safe.
 */
public final class LateValues {

    /** So many ways to combine them have loops at a time. */
    private static final int MOST_LOOPS = 16;

    private final ColumnCode maker;
    private final SerializableFunction<Object, Object> value;
    private final @Nullable SerializableFunction<Object, Object> input;

    @GuardedBy("itself")
    private final Map<List<Object>, Object> loops = new LastUsed<>(MOST_LOOPS);

    LateValues(
            ColumnCode maker,
            SerializableFunction<Object, Object> value,
            @Nullable SerializableFunction<Object, Object> input) {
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
        synchronized (loops) {
            return type.cast(loops.computeIfAbsent(identity, unknown -> made.get()));
        }
    }
}
