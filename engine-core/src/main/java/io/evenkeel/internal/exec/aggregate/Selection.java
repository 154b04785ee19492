package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;

/** A reduce function that returns the value with the larger rank, and the first one if they are equal. Immutable. */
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
}
