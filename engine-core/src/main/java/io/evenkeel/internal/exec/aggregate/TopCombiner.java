package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.codec.ValueCopier;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the largest values, largest first; of equal ones those that came first. Immutable.
 *
 * @param <V> the values
 */
public record TopCombiner<V>(int count, SerializableComparator<? super V> order) implements Combiner<V, List<V>> {
    /** Up to here each group has room for all its values from the start. */
    private static final int MOST_IN_PLACE = 8;

    @Override
    public List<V> create(V value) {
        return add(new ArrayList<>(Math.min(count, MOST_IN_PLACE)), value);
    }

    /** Most values are not among the largest: one look at the least of these tells it. */
    @Override
    public List<V> add(List<V> kept, V value) {
        int last = kept.size() - 1;
        if (last == count - 1) {
            if (order.compare(kept.get(last), value) >= 0) {
                return kept;
            }
            kept.remove(last);
        }
        int low = 0;
        int high = kept.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(kept.get(middle), value) >= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        kept.add(low, ValueCopier.copy(value));
        return kept;
    }

    @Override
    public List<V> merge(List<V> kept, List<V> more) {
        for (V value : more) {
            add(kept, value);
        }
        return kept;
    }

    @Override
    public GroupedAccumulator<V, List<V>> accumulator() {
        return count <= MOST_IN_PLACE ? new GroupedTop<>(this) : new GroupedObjects<>(this);
    }

    @Override
    public String describe() {
        return "the largest " + count;
    }
}
