package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.project.BoundFilter;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.PairProjection;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.record.Pair;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Fills the heap of a {@link TopOperator}. Of a batch it creates at most the keys, and the few rows that enter the heap
 * (late materialisation). Its bound lets a scan decode the other columns only for those rows. It pauses the input when
 * the rows are too large. Confined to the task's thread.
 */
@SuppressWarnings("NullAway") // keys may be null
final class TopRows implements ColumnSink {
    private static final int MEASURED_ROWS = 1 << 12;

    private final TopHeap<Object, Pair<Object, Object>> best;

    private final DynamicFilter filter;
    private final long maxBytes;
    private final LongPredicate account;

    /** The size that the account was last told. It also covers released rows until they are passed on. */
    private long accountedBytes;

    /** The sizes of the latest pairs and their keys, which stand for those in the heap. */
    private RowSizes pairSizes = new RowSizes(new ObjectSizes());

    private RowSizes keySizes = new RowSizes(new ObjectSizes());
    private int measured;
    private boolean isOverLimit;
    private @Nullable ColumnRows planned;
    private @Nullable PairProjection projection;

    TopRows(
            TopHeap<Object, Pair<Object, Object>> best,
            Comparator<Object> order,
            long maxBytes,
            LongPredicate account) {
        this.maxBytes = maxBytes;
        this.account = account;
        this.best = best;
        this.filter = DynamicFilter.ofPairs(
                best::admits, order instanceof KeyOrder fields ? new BoundFilter(fields, best::bound) : null);
    }

    @Override
    public boolean accept(Object pair) {
        if (best.admits(DetachedRows.detach(((Pair<?, ?>) pair).key()))) {
            add(pair);
        }
        return !isOverLimit;
    }

    @Override
    public int acceptAll(ColumnRows rows) throws Exception {
        if (!rows.isLike(planned)) {
            planned = rows;
            projection = PairProjection.of(rows).orElse(null);
        }
        PairProjection columns = projection;
        if (columns == null) {
            return rows.push(this);
        }
        filter.forEachCandidate(rows, columns, position -> offer(rows, columns, position));
        return isOverLimit ? ~rows.size() : rows.size();
    }

    @Override
    public DynamicFilter dynamicFilter() {
        return filter;
    }

    private void offer(ColumnRows rows, PairProjection columns, int position) throws Exception {
        Object key = columns.key().make(rows, position);
        if (best.admits(key)) {
            add(new Pair<>(key, columns.value().make(rows, position)));
        }
    }

    @SuppressWarnings("unchecked") // the rows are pairs
    private void add(Object pair) {
        Pair<Object, Object> copy = ValueCopier.retained((Pair<Object, Object>) pair);
        best.add(copy.key(), copy);
        if (measured++ == MEASURED_ROWS) {
            pairSizes = new RowSizes(new ObjectSizes());
            keySizes = new RowSizes(new ObjectSizes());
            measured = 1;
        }
        pairSizes.add(copy);
        keySizes.add(copy.key());
        long bytes = pairSizes.bytes() * best.heldRows() / measured;
        isOverLimit |= bytes > maxBytes;
        if (bytes > accountedBytes) {
            accountFor(bytes + bytes / 8);
        }
    }

    private void accountFor(long bytes) {
        accountedBytes = bytes;
        boolean unused = account.test(bytes);
    }

    /** Returns the memory to the task, after the last row has been passed on. Idempotent. */
    void releaseMemory() {
        accountFor(0);
    }

    /** Takes the rows out of the heap. Their keys go on rejecting later rows, unless they are too large themselves. */
    List<Pair<Object, Object>> release() {
        isOverLimit = false;
        return best.release(keySizes.bytes() * best.size() <= maxBytes / 2 * measured);
    }
}
