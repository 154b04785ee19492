package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import org.jspecify.annotations.Nullable;

/** A reduce function that returns the value with the better rank, and the first one if they are equal. Immutable. */
public sealed interface Selection extends SerializableBiFunction<Object, Object, Object> {

    /** Returns a pure function whose results are immutable and comparable, or null, which is smallest. */
    SerializableFunction<Object, Object> rank();

    /** Selects the value that arrives first. */
    record First() implements Selection {
        @Override
        public SerializableFunction<Object, Object> rank() {
            return value -> 0;
        }

        @Override
        public Object apply(Object first, Object next) {
            return first;
        }
    }

    /**
     * Selects by a field.
     *
     * @param order compares values by their ranks
     */
    record Largest(SerializableFunction<Object, Object> rank, SerializableComparator<Object> order)
            implements Selection {
        @Override
        public Object apply(Object first, Object next) {
            return order.compare(first, next) < 0 ? next : first;
        }
    }

    /**
     * Selects among pairs of a rank and a result, as SQL's {@code min_by} and {@code max_by} do. It skips null, and a pair that
     * contains null. The state of a group without another value is null.
     */
    @SuppressWarnings("NullAway") // null is a missing value
    record Extreme(boolean isMax) implements Selection {

        /** Returns the combiner. */
        public Combiner<Object, Object> combiner() {
            return new ObjectCombiner<>(value -> isSkipped(value) ? null : value, this, this);
        }

        static boolean isSkipped(@Nullable Object value) {
            return !(value instanceof Pair<?, ?> pair) || pair.key() == null || pair.value() == null;
        }

        @Override
        public SerializableFunction<Object, Object> rank() {
            return value -> value == null ? null : ((Pair<?, ?>) value).key();
        }

        @SuppressWarnings("unchecked") // both are values of one field
        boolean isBetter(Object rank, Object best) {
            int order = ((Comparable<Object>) rank).compareTo(best);
            return isMax ? order > 0 : order < 0;
        }

        @Override
        public Object apply(Object first, Object next) {
            boolean wins = !isSkipped(next)
                    && (first == null || isBetter(((Pair<?, ?>) next).key(), ((Pair<?, ?>) first).key()));
            return wins ? next : first;
        }
    }
}
