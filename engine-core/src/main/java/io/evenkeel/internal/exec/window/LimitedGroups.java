package io.evenkeel.internal.exec.window;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.hash.KeyKind;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.sort.KeyPrefixes;
import io.evenkeel.internal.spill.BatchList;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Drops the input rows of a window that are beyond its {@link GroupLimit}, and returns the others in their order.
 *
 * <p>A row is dropped if enough rows of its key have a smaller prefix of the first sort field. So all rows within the limit remain,
 * with all their peers, and the filter still rejects whichever others do. The rows are tested on arrival, and once more from a
 * spillable list when all prefixes are known, since the best rows may come last. Keys that find no memory keep all their rows.
 * If hardly any rows are dropped, as when most keys are unique, the rest of the input passes untested.
 *
 * <p>Confined to the task's thread.
 */
final class LimitedGroups implements BatchSource {
    /** The group of a row that is kept whatever its prefix. */
    private static final int EXEMPT = GroupByHash.NONE;

    private static final RowType LABEL = RowType.pair(RowType.LONG, RowType.LONG);

    /** The effect is judged after this many rows per rank, for up to {@link #JUDGED_RANKS} ranks. */
    private static final long JUDGED_ROWS = 1 << 16;

    private static final int JUDGED_RANKS = 16;
    private static final double MIN_DROPPED_SHARE = 0.1;

    private final BatchSource input;
    private final GroupLimit limit;
    private final RowOrder order;
    private final KeyPrefixes prefixes;
    private final BatchView view;
    private final long maxBytes;
    private final MemoryLease memory;
    private final LeadingPrefixes leading;

    /** The pairs that have passed the first test, each after its group and its prefix. */
    private final BatchList candidates;

    private final Batch labels = new Batch(LABEL);
    private final Batch picked;
    private final int[] groups = new int[Batch.MAX_ROWS];
    private final int[] positions = new int[Batch.MAX_ROWS];
    private long testedRows;
    private boolean isFull;
    private boolean hasMoreInput = true;

    /** Null once the candidates have been returned. */
    private @Nullable BatchSource secondPass;

    /** The form of the last rows, which such rows may be dropped, and the columns that their first sort field needs. */
    private @Nullable RecordLoops form;

    private @Nullable Function<ColumnRows, IntPredicate> droppable;
    private @Nullable BitSet keyColumns;

    private LimitedGroups(ReduceInputs inputs, RowOrder order, GroupLimit limit, BatchSource input) {
        this.input = input;
        RowType pairType = inputs.pairType(0);
        this.limit = limit;
        this.order = order;
        this.prefixes = new KeyPrefixes((KeyOrder) Objects.requireNonNull(order.comparator()));
        this.view = new BatchView(pairType.parts().get(1));
        this.maxBytes = inputs.heldBytes() / 4;
        this.memory = inputs.spills().memory().lease(new Unspillable("bounds of a top-n per group"));
        this.leading = new LeadingPrefixes(limit.ranks(), limit.isDense());
        this.picked = new Batch(RowType.pair(LABEL, pairType));
        this.candidates = new BatchList(inputs.spills(), picked.rowType());
    }

    /** Takes over the pairs of the first input, and returns those that remain. The caller closes the result. */
    static LimitedGroups of(ReduceInputs inputs, RowOrder order, GroupLimit limit, BatchSource pairs) throws Exception {
        LimitedGroups limited = new LimitedGroups(inputs, order, limit, pairs);
        try {
            limited.firstPass(GroupByHash.of(inputs.keyType()));
            return limited;
        } catch (Throwable e) {
            Closing.after(e, limited);
            throw e;
        }
    }

    private void firstPass(GroupByHash keys) throws Exception {
        long judgedRows = JUDGED_ROWS * Math.min(limit.ranks(), JUDGED_RANKS);
        while (testedRows < judgedRows || dropsRows()) {
            Batch pairs = input.next();
            if (pairs == null) {
                hasMoreInput = false;
                input.close();
                break;
            }
            testedRows += pairs.size();
            add(pairs, keys);
            input.recycle();
        }
        memory.shrinkTo(leading.bytes(leading.capacity()));
        secondPass = candidates.read();
    }

    /** Returns whether enough rows were dropped on arrival to pay for the test. */
    boolean dropsRows() {
        return leading.excluded() >= MIN_DROPPED_SHARE * testedRows;
    }

    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private void add(Batch pairs, GroupByHash keys) throws Exception {
        ColumnRows rows = view.of(pairs.values());
        if (rows.records() != form) {
            form = rows.records();
            droppable = limit.droppable(form);
            keyColumns = form.reads().components(order.firstField());
        }
        if (droppable != null) {
            IntPredicate mayDrop = droppable.apply(rows);
            findGroups(pairs.keys(), keys);
            exemptUnless(mayDrop, pairs.size());
        } else {
            Arrays.fill(groups, EXEMPT);
        }
        label(rows.of(keyColumns).byPosition(), pairs.size());
        int count = select(labels, true);
        if (count > 0) {
            picked.pick(Batch.pairs(labels, pairs), positions, 0, count);
            candidates.add(picked);
        }
    }

    private void exemptUnless(IntPredicate mayDrop, int count) {
        for (int row = 0; row < count; row++) {
            groups[row] = mayDrop.test(row) ? groups[row] : EXEMPT;
        }
    }

    private void findGroups(Batch batch, GroupByHash keys) throws IOException {
        isFull = isFull || !memory.growWithin(bytes(keys, batch, leading.capacity()), maxBytes);
        if (isFull) {
            keys.find(batch, groups);
        } else {
            keys.add(batch, groups);
            // Groups with equal hashes, which are common among objects, are ordered by their first rows.
            boolean keepsFirstRows = keys.kind() == KeyKind.OBJECT;
            for (int row = 0; row < batch.size(); row++) {
                groups[row] = groups[row] >= 0 ? groups[row] : keepsFirstRows ? EXEMPT : ~groups[row];
            }
        }
        if (!isFull && keys.size() > leading.capacity()) {
            int capacity = Math.max(keys.size(), 2 * leading.capacity());
            isFull = !memory.growWithin(bytes(keys, batch, capacity), maxBytes);
            if (!isFull) {
                leading.grow(capacity);
            }
        }
    }

    private long bytes(GroupByHash keys, Batch more, int capacity) {
        return keys.bytes(more.size()) + keys.valueBytes() + more.bytes() + leading.bytes(capacity);
    }

    private void label(IntFunction<@Nullable Object> rows, int count) throws Exception {
        long[] groupOf = labels.column(0).open(count);
        long[] prefixOf = labels.column(1).open(count);
        int capacity = leading.capacity();
        for (int row = 0; row < count; row++) {
            int group = groups[row];
            boolean isRanked =
                    group != EXEMPT && group < capacity && prefixes.store(order.keyOf(rows.apply(row)), prefixOf, row);
            groupOf[row] = isRanked ? group : EXEMPT;
        }
        labels.size(count);
    }

    /** Stores the positions of the rows that pass, and returns their number. */
    private int select(Batch labelled, boolean areNew) {
        long[] groupOf = labelled.column(0).words(labelled.size());
        long[] prefixOf = labelled.column(1).words(labelled.size());
        int count = 0;
        for (int row = 0; row < labelled.size(); row++) {
            int group = (int) groupOf[row];
            if (group == EXEMPT || !leading.excludes(group, prefixOf[row])) {
                positions[count++] = row;
            }
            if (areNew && group != EXEMPT) {
                leading.add(group, prefixOf[row]);
            }
        }
        return count;
    }

    @Override
    public @Nullable Batch next() throws IOException {
        while (secondPass != null) {
            Batch batch = secondPass.next();
            if (batch == null) {
                release();
                break;
            }
            int count = select(batch, false);
            if (count > 0) {
                picked.pick(batch, positions, 0, count);
                return picked.values();
            }
        }
        return hasMoreInput ? input.next() : null;
    }

    @Override
    public void recycle() {
        if (secondPass == null && hasMoreInput) {
            input.recycle();
        }
    }

    private void release() throws IOException {
        secondPass = null;
        leading.clear();
        memory.close();
        candidates.close();
    }

    @Override
    public void close() throws IOException {
        try (input) {
            release();
        }
    }
}
