package io.evenkeel.function;

import java.io.Serializable;
import java.util.Comparator;
import java.util.function.Function;

/**
 * A comparator that can be sent to tasks. A lambda or {@code Type::compareTo} can be passed wherever one is expected.
 */
@FunctionalInterface
public interface SerializableComparator<T> extends Comparator<T>, Serializable {

    /** Returns a comparator by the natural order of a field, nulls first. Example: {@code comparing(City::people)}. */
    static <T, C extends Comparable<? super C>> SerializableComparator<T> comparing(
            SerializableFunction<? super T, ? extends C> field) {
        return (left, right) -> {
            try {
                C first = field.apply(left);
                C second = field.apply(right);
                return first == null ? second == null ? 0 : -1 : second == null ? 1 : first.compareTo(second);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("cannot read the field that rows are compared by", e);
            }
        };
    }

    /** Extracts the sort key from a row. */
    @FunctionalInterface
    interface Field<T, C> extends Function<T, C>, Serializable {}

    /**
     * Returns a comparator that breaks ties by the natural order of a field, nulls first. Example:
     * {@code comparing(City::country).thenComparing(City::people)}.
     */
    default <C extends Comparable<? super C>> SerializableComparator<T> thenComparing(
            Field<? super T, ? extends C> field) {
        return thenComparing(SerializableComparator.<T, C>comparing(row -> field.apply(row)));
    }

    @Override
    default SerializableComparator<T> reversed() {
        return (left, right) -> compare(right, left);
    }

    /** Returns a comparator that breaks ties with another comparator, which must also be serializable. */
    @Override
    default SerializableComparator<T> thenComparing(Comparator<? super T> other) {
        return (left, right) -> {
            int order = compare(left, right);
            return order == 0 ? other.compare(left, right) : order;
        };
    }
}
