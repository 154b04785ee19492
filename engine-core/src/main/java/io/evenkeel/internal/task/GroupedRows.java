package io.evenkeel.internal.task;

import io.evenkeel.internal.combine.GroupValues;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Keys with an iterable of their values, as pairs. Confined to the task's thread. */
final class GroupedRows implements Records<Object> {

    private final GroupedSides groups;
    private final @Nullable Comparator<Object> order;

    /** Holds the values of the key at hand in their order, where they are many. */
    private final SpillableRecords sorted;

    private final SpillContext spills;

    /**
     * Gives the groups of the only side one by one; closing the rows closes the groups.
     *
     * @param order of the values; null for the one in which they came
     */
    GroupedRows(GroupedSides groups, @Nullable Comparator<Object> order, SpillContext spills) {
        this.groups = groups;
        this.order = order;
        this.spills = spills;
        this.sorted = new SpillableRecords(spills);
    }

    @Override
    public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
        if (!groups.next()) {
            return false;
        }
        sink.accept(row());
        return true;
    }

    @Override
    public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
        while (groups.next()) {
            if (!sink.accept(row())) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("NullAway") // keys may be null
    private Object row() throws IOException {
        GroupValues<Object> values = groups.values(0);
        if (order == null) {
            return new Pair<>(groups.key(), values);
        }
        sorted.clear();
        return new Pair<>(groups.key(), values.sorted(order, spills, sorted));
    }

    @Override
    public void close() throws IOException {
        try (groups) {
            sorted.close();
        }
    }
}
