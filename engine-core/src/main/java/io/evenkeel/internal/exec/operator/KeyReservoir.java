package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowFilter;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Samples the keys of a partition uniformly, without knowing the row count. Once the reservoir is full, it computes how
 * many rows to skip before the next sample; those need not be materialized. Confined to the task's thread.
 *
 * <p>Source: Algorithm L of Kim-Hung Li, "Reservoir-Sampling Algorithms of Time Complexity O(n(1+log(N/n)))", ACM
 * Transactions on Mathematical Software 20 (1994).
 */
public final class KeyReservoir {

    private final SerializableFunction<Object, Object> key;
    private final int size;
    private final SplittableRandom random;
    private final List<Object> keys = new ArrayList<>();
    private @Nullable Sink<Object> observer;
    private long rows;

    /** The largest of the random numbers of the reservoir's entries; a row is sampled if its number is below this. */
    private double threshold = 1;

    /** The number of rows to skip before the next sample. */
    private long passed;

    /**
     * @param size the number of keys to sample, if there are enough rows; positive
     */
    public KeyReservoir(SerializableFunction<Object, Object> key, int size, SplittableRandom random) {
        this.key = key;
        this.size = size;
        this.random = random;
    }

    /** Reads all rows. {@code firstRows} also receives each, with all of its columns, until it returns false. */
    public void sample(Records<Object> sampled, @Nullable Sink<Object> firstRows) throws Exception {
        observer = firstRows;
        if (sampled.forEachRemaining(new Columns())) {
            return;
        }
        while ((observer != null || pass(sampled)) && sampled.tryAdvance(this::offer)) {}
    }

    /** Returns the sampled keys. */
    public List<Object> keys() {
        return keys;
    }

    /** Returns the number of input rows. */
    public long rows() {
        return rows;
    }

    private boolean pass(Records<Object> sampled) throws Exception {
        long skipped = sampled.skip(passed);
        rows += skipped;
        boolean more = skipped == passed;
        passed = 0;
        return more;
    }

    private boolean offer(Object row) throws Exception {
        if (observer != null && !observer.accept(row)) {
            observer = null;
        }
        if (passed > 0) {
            passed--;
            rows++;
        } else {
            take(row);
        }
        return true;
    }

    private void take(Object row) throws Exception {
        Object drawn = ValueCopier.retained(key.apply(row));
        rows++;
        if (keys.size() < size) {
            keys.add(drawn);
        } else {
            keys.set(random.nextInt(size), drawn);
        }
        passed = keys.size() < size ? 0 : rowsToPass();
    }

    private long rowsToPass() {
        threshold *= Math.exp(Math.log(positive()) / size);
        return (long) (Math.log(positive()) / Math.log1p(-threshold));
    }

    /** Returns a random number in (0, 1]. */
    private double positive() {
        return 1 - random.nextDouble();
    }

    /** Samples column batches. Stops if the first row arrives on its own, since such rows are skipped by pulling. */
    private final class Columns implements ColumnSink {

        private boolean areColumns;
        private @Nullable ColumnRows planned;
        private @Nullable RowFilter filter;

        @Override
        public @Nullable BitSet componentsRead(ComponentReads reads) {
            return observer == null ? reads.components(key) : null;
        }

        @Override
        public boolean accept(Object row) throws Exception {
            offer(row);
            return areColumns;
        }

        @Override
        public int acceptAll(ColumnRows columns) throws Exception {
            if (columns.steps().stream().anyMatch(step -> step.condition() != null)) {
                if (!columns.isLike(planned)) {
                    planned = columns;
                    filter = columns.isMapped() ? null : RowFilter.of(columns).orElse(null);
                }
                if (filter != null) {
                    areColumns = true;
                    filter.forEach(
                            columns,
                            (positions, count) -> sample(columns, count, row -> positions[row] - columns.place(0)));
                    return columns.size();
                }
                boolean were = areColumns;
                areColumns = true;
                int taken = columns.push(this);
                areColumns = were || taken != 0;
                return taken;
            }
            areColumns = true;
            sample(columns, columns.size(), row -> row);
            return columns.size();
        }

        /** Samples the rows of a batch that have passed its filters. */
        private void sample(ColumnRows columns, int count, IntUnaryOperator indexes) throws Exception {
            int at = 0;
            while (at < count) {
                int next = observer != null ? 0 : (int) Math.min(passed, count - at);
                passed -= next;
                rows += next;
                at += next;
                if (at < count) {
                    takeAt(columns, indexes.applyAsInt(at++));
                }
            }
        }

        private void takeAt(ColumnRows columns, int at) throws Exception {
            try {
                offer(columns.isMapped() ? columns.mapped(at) : columns.row(at));
            } catch (Exception e) {
                throw columns.failed(at, e);
            }
        }
    }
}
