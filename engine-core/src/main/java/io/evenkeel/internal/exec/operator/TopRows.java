package io.evenkeel.internal.exec.operator;

import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.PairProjection;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.record.Pair;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The heap of a {@link TopOperator}. Of a batch it creates only the keys, and the few rows that enter the heap (late
 * materialisation). Its bound lets a scan decode the other columns only for those rows. Confined to the task's thread.
 */
@SuppressWarnings("NullAway") // keys may be null
final class TopRows implements ColumnSink {

    private record Entry(Pair<Object, Object> pair, long position) {}

    private final int count;
    private final Comparator<Object> order;
    private final Comparator<Entry> ranking;
    private final PriorityQueue<Entry> best;
    private long entered;

    private @Nullable ColumnRows planned;
    private @Nullable PairProjection projection;

    TopRows(int count, Comparator<Object> order) {
        this.count = count;
        this.order = order;
        this.ranking =
                Comparator.comparing((Entry entry) -> entry.pair().key(), order).thenComparingLong(Entry::position);
        this.best = new PriorityQueue<>(ranking.reversed());
    }

    @Override
    public boolean accept(Object pair) {
        if (enters(DetachedRows.detach(((Pair<?, ?>) pair).key()))) {
            add(pair);
        }
        return true;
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
        columns.filter().forEach(rows, (positions, found) -> {
            for (int i = 0; i < found; i++) {
                offer(rows, columns, positions[i]);
            }
        });
        return rows.size();
    }

    @Override
    public DynamicFilter dynamicFilter() {
        return DynamicFilter.ofPairs(this::enters);
    }

    private void offer(ColumnRows rows, PairProjection columns, int position) throws Exception {
        try {
            Object key = columns.key().make(rows, position);
            if (enters(key)) {
                add(new Pair<>(key, columns.value().make(rows, position)));
            }
        } catch (Exception e) {
            throw rows.failedAt(position, e);
        }
    }

    private boolean enters(Object candidate) {
        return best.size() < count
                || order.compare(candidate, best.element().pair().key()) < 0;
    }

    @SuppressWarnings("unchecked") // the rows are pairs
    private void add(Object pair) {
        if (best.size() == count) {
            best.remove();
        }
        best.add(new Entry(ValueCopier.retained((Pair<Object, Object>) pair), entered++));
    }

    /** Returns the best pairs in their order. */
    List<Pair<Object, Object>> sorted() {
        return best.stream().sorted(ranking).map(Entry::pair).toList();
    }
}
