package io.evenkeel.dataset;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Pairs rows with the field that they are ordered by. A comparator computes the field again for each comparison, which
 * only a pure function allows. Stateless.
 */
final class DecoratedRows {

    private DecoratedRows() {}

    /** Maps a row to a pair of its field and itself. */
    static <T, C> SerializableFunction<T, Pair<C, T>> decorate(SerializableFunction<? super T, ? extends C> field) {
        return new Projections.ToPair<T, C, T>(Projections.untyped(field), SameValue.function());
    }

    /** Returns the natural order of the field, null first. */
    static <T, C extends Comparable<? super C>> SerializableComparator<Pair<C, T>> byField() {
        return SerializableComparator.<Pair<C, T>, C>comparing(new Projections.PairKey<>());
    }

    /** The rows of a group of pairs, read as lazily as the group. Confined to the task's thread. */
    static final class Undecorated<C, T> extends Detachable implements Iterable<T> {
        private final Iterable<Pair<C, T>> pairs;

        Undecorated(Iterable<Pair<C, T>> pairs) {
            this.pairs = pairs;
        }

        @Override
        public Iterator<T> iterator() {
            Iterator<Pair<C, T>> each = pairs.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return each.hasNext();
                }

                @Override
                public T next() {
                    return each.next().value();
                }
            };
        }

        @Override
        public List<T> detached() {
            List<T> rows = new ArrayList<>();
            forEach(rows::add);
            return rows;
        }

        @Override
        public String toString() {
            return pairs.toString();
        }
    }
}
