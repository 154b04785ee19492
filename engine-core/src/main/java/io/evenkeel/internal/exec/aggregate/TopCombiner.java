package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Retains the largest values in descending order; of equal values, the earliest. Immutable.
 *
 * @param <V> the values
 */
public record TopCombiner<V>(int count, SerializableComparator<? super V> order) implements Combiner<V, List<V>> {
    /** Up to this count, every group has slots for all its values from the start. */
    private static final int MOST_IN_PLACE = 8;

    @Override
    public List<V> create(V value) {
        return add(new ArrayList<>(Math.min(count, MOST_IN_PLACE)), value);
    }

    /** One comparison with the smallest retained value rejects most values. */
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

    /** Returns the choice of the larger of two records, if it is proven and {@link TopSlots} can hold so many. */
    Optional<Selection> selection() {
        SerializableComparator<? super V> comparator = order;
        SerializableBiFunction<V, V, V> larger = (first, next) -> comparator.compare(first, next) < 0 ? next : first;
        return count > TopSlots.MAX_COUNT
                ? Optional.empty()
                : Selection.Proven.of(larger)
                        .filter(found -> ((Selection.Proven) found).rows().isRecord());
    }

    @Override
    public Optional<PartsRead> readOfValues(PartsRead ofState) {
        return Optional.of(ofState.each().and(FunctionReads.ofOrder(order)));
    }

    @Override
    public boolean mayBuildObjects() {
        return true;
    }

    @Override
    public String describe() {
        return "the largest " + count;
    }
}
