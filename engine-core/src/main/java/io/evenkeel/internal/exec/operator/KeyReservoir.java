package io.evenkeel.internal.exec.operator;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.codegen.ComponentReads;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Draws keys of a partition, each row with the same chance, without knowing how many rows there are. After the first rows,
 * which all are taken, it knows how many are passed over before the next one is; those need not be made. Confined to the task's
 * thread.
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

    /** The largest of as many random numbers as there are places: what a row has to be below to be taken. */
    private double threshold = 1;

    /** How many rows come before the next one that is taken. */
    private long passed;

    /** @param size how many keys are drawn, if there are as many rows; positive */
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

    /** The keys that were drawn. */
    public List<Object> keys() {
        return keys;
    }

    /** How many rows there were. */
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

    /** A random number above 0, up to 1. */
    private double positive() {
        return 1 - random.nextDouble();
    }

    /** Takes rows that lie in columns, and says "enough" where the first one comes by itself: its like are passed over otherwise. */
    private final class Columns implements ColumnSink {

        private boolean areColumns;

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
                boolean were = areColumns;
                areColumns = true;
                int taken = columns.push(this);
                areColumns = were || taken != 0;
                return taken;
            }
            areColumns = true;
            int at = 0;
            while (at < columns.size()) {
                int next = observer != null ? 0 : (int) Math.min(passed, columns.size() - at);
                passed -= next;
                rows += next;
                at += next;
                if (at < columns.size()) {
                    takeAt(columns, at++);
                }
            }
            return at;
        }

        private void takeAt(ColumnRows columns, int at) throws Exception {
            try {
                offer(columns.mapped(at));
            } catch (Exception e) {
                throw columns.failed(at, e);
            }
        }
    }
}
