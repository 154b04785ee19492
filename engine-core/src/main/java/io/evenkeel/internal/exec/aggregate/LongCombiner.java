package io.evenkeel.internal.exec.aggregate;

import java.util.Locale;

/**
 * A combiner whose states are longs, which are stored unboxed.
 *
 * <p>It behaves like the function that it replaces: null as the only value of a key is returned, combining null with
 * another value fails, and a value of another class fails with a {@link ClassCastException}. Immutable.
 *
 * @param kind the operation
 * @param <V> the values: {@link Long}, or any type if they are counted or ignored
 */
public record LongCombiner<V>(Kind kind) implements Combiner<V, Long> {

    /** The operation. */
    public enum Kind {
        SUM,
        MIN,
        MAX,
        COUNT,
        /** The state is always 1, and takes no memory: only the keys matter. */
        EXISTS;

        /** Returns whether the values are only counted or ignored, and so may have any class. */
        boolean ignoresValues() {
            return this == COUNT || this == EXISTS;
        }

        /** Returns the merged state. */
        public long merge(long first, long second) {
            return switch (this) {
                case SUM, COUNT -> first + second;
                case MIN -> Math.min(first, second);
                case MAX -> Math.max(first, second);
                case EXISTS -> 1;
            };
        }
    }

    @Override
    public Long create(V value) {
        return kind.ignoresValues() ? (Long) 1L : (Long) value;
    }

    @Override
    public Long add(Long combined, V value) {
        return kind.merge(combined, create(value));
    }

    @Override
    public Long merge(Long first, Long second) {
        return kind.merge(first, second);
    }

    @Override
    public GroupedAccumulator<V, Long> accumulator() {
        return kind == Kind.EXISTS ? new GroupedOnes<>() : new GroupedLongs<>(kind);
    }

    @Override
    public boolean isExactlyCommutative() {
        return true;
    }

    @Override
    public boolean hasSmallState() {
        return true;
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public String describe() {
        return kind == Kind.EXISTS ? "distinct keys" : kind.name().toLowerCase(Locale.ROOT) + " of longs";
    }
}
