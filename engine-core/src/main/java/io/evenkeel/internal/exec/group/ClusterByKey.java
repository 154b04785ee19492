package io.evenkeel.internal.exec.group;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.sort.SortOrder;
import io.evenkeel.internal.sort.Sorter;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PartitionBuffer;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the values of an input so that those of equal keys are adjacent, and in the order of their arrival. This is all
 * that a partitioned output needs, and a task usually has only a few keys.
 *
 * <p>The values of the first key are passed on as they arrive. Those of the next keys are scattered into one {@link BatchList}
 * each, and only those of further keys are sorted. Both can spill. Confined to the task's thread.
 */
public final class ClusterByKey implements BatchSource {
    /** Each list may have an open spill file. */
    private static final int MAX_LISTED_KEYS = 16;

    private final SpillContext spills;
    private final RowType valueType;
    private final BatchSource input;
    private final GroupByHash listedKeys;

    /** The values of the listed keys from the second on. */
    private final List<BatchList> lists = new ArrayList<>();

    private final PartitionBuffer scattered;
    private final Sorter others;
    private final Batch picked;
    private final int[] groups = new int[Batch.MAX_ROWS];
    private final int[] positions = new int[Batch.MAX_ROWS];

    /** The list or the sorted rows that are being returned; null while the input has rows. */
    private @Nullable BatchSource stored;

    private int nextList;

    /** The caller closes it. */
    public ClusterByKey(ReduceInputs inputs) {
        this(inputs.spills(), inputs.pairType(0), inputs.batches(0));
    }

    /** Takes over the input. */
    ClusterByKey(SpillContext spills, RowType pairType, BatchSource input) {
        RowType keyType = pairType.parts().get(0);
        this.spills = spills;
        this.valueType = pairType.parts().get(1);
        this.input = input;
        this.listedKeys = GroupByHash.of(keyType);
        // It emits each batch at once, and so holds no dictionary that the input reuses.
        this.scattered = new PartitionBuffer(
                valueType,
                MAX_LISTED_KEYS - 1,
                0,
                (list, bytes, rows) -> lists.get(list).addSerialized(bytes, rows));
        this.others = new Sorter(spills, SortOrder.natural(keyType, false), valueType);
        this.picked = new Batch(valueType);
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (stored == null) {
            Batch pairs = input.next();
            if (pairs == null) {
                input.close();

                for (BatchList list : lists) {
                    list.finish();
                }
                stored = nextStored();
            } else {
                Batch first = distribute(pairs);
                if (first != null) {
                    return first;
                }
                input.recycle();
            }
        }
        Batch rows = stored.next();
        while (rows == null && nextList <= lists.size()) {
            lists.get(nextList - 1).close();
            stored = nextStored();
            rows = stored.next();
        }
        return rows;
    }

    private BatchSource nextStored() throws IOException {
        return nextList++ < lists.size() ? lists.get(nextList - 1).read() : others.sortedValues();
    }

    /** Returns the values of the first key, or null if there are none, and stores all others. */
    private @Nullable Batch distribute(Batch pairs) throws IOException {
        int size = pairs.size();
        int unlisted = findGroups(pairs.keys());
        if (unlisted > 0) {
            Batch rest = unlisted == size ? pairs : pairs.picked(positions, unlisted);
            others.add(rest.keys(), rest.values());
        }
        int ofFirst = select(0, size);
        if (unlisted + ofFirst < size) {
            for (int row = 0; row < size; row++) {
                groups[row] = Math.max(PartitionBuffer.NOWHERE, groups[row] - 1);
            }
            scattered.add(pairs.values(), groups);
        }
        if (ofFirst == 0 || ofFirst == size) {
            return ofFirst == 0 ? null : pairs.values();
        }
        picked.pick(pairs.values(), positions, 0, ofFirst);
        return picked;
    }

    /** Lists new keys while there is room. Selects the rows of all other keys, and returns their number. */
    private int findGroups(Batch keys) {
        while (true) {
            listedKeys.find(keys, groups);
            int unlisted = select(GroupByHash.NONE, keys.size());
            if (unlisted == 0 || listedKeys.size() == MAX_LISTED_KEYS) {
                return unlisted;
            }
            if (listedKeys.size() > 0) {
                lists.add(new BatchList(spills, valueType));
            }
            listedKeys.add(keys.picked(positions, 1), groups);
        }
    }

    private int select(int group, int size) {
        int count = 0;
        for (int row = 0; row < size; row++) {
            positions[count] = row;
            count += groups[row] == group ? 1 : 0;
        }
        return count;
    }

    @Override
    public void recycle() {
        (stored == null ? input : stored).recycle();
    }

    @Override
    public void close() throws IOException {
        List<Closeable> all = new ArrayList<>(List.of(input, others));
        all.addAll(lists);
        Cleanup.closeAll(all);
    }
}
