package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnWork;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the filters, the key function and the combiner's inputs on columnar rows, and returns the keys as a batch.
 * Confined to the task's thread.
 *
 * <p>A key that consists of columns or computed numbers is gathered without objects. Any other key function is pure
 * here, so it is called once per distinct combination of the columns that it reads, as long as there are few of those.
 */
final class ColumnKeys {

    private static final int MAX_MEMOIZED_KEYS = 1 << 16;

    /** The limit for the new keys of one range of rows. */
    private static final long MAX_KEY_BYTES = 2L * Batch.MAX_BYTES;

    private final RowWork described;

    /** Determines the key type, and takes keys that exist as objects. */
    private final BatchBuilder builder;

    private final ByteWriter scratch = new ByteWriter(0);

    /** How rows like the last ones are evaluated; {@code work} is null if they must be pushed one by one. */
    private @Nullable ColumnRows last;

    private @Nullable ColumnWork work;
    private @Nullable RowProjection part;
    private boolean memoizes = true;
    private boolean hasHugeKeys;

    /** Grows while more than a quarter of the rows miss the memo, as when each batch has a dictionary of its own. */
    private long missBalance;

    private @Nullable Memo memo;
    private @Nullable Batch gathered;
    private final Batch numbers;
    private int[] ids = {};

    /** The row whose key is being computed, for failures. */
    private int position;

    /** The keys of one {@link RowValues#numbering}, in the order in which their numbers first appeared. */
    private static final class Memo {
        final Object numbering;
        final GroupByHash ids;
        Batch keys;

        Memo(Object numbering, GroupByHash ids, Batch keys) {
            this.numbering = numbering;
            this.ids = ids;
            this.keys = keys;
        }
    }

    /** @param described without steps */
    ColumnKeys(RowWork described, BatchBuilder builder, CodecRegistry codecs) {
        this.described = described;
        this.builder = builder;
        this.numbers = new Batch(RowType.of(codecs.forValue(0L)));
    }

    /** Returns whether these rows can be evaluated as a batch. */
    boolean prepare(ColumnRows rows) {
        if (!rows.isLike(last) || (work != null && part == null && !work.takes(rows))) {
            plan(rows);
        }
        return work != null && !hasHugeKeys;
    }

    /** Returns whether the keys of one range were too large for a batch. That range and all later rows must be pushed one by one. */
    boolean hasHugeKeys() {
        return hasHugeKeys;
    }

    private void plan(ColumnRows rows) {
        last = rows;
        RowWork all = described.afterSteps(rows.steps());
        part = RowProjection.of(rows, described.key())
                .or(() -> RowProjection.ofMappedKeys(rows, described.key()))
                .orElse(null);
        work = part != null && !part.makesObjects()
                ? null
                : ColumnWork.of(rows, all, memoizes).orElse(null);
        if (work != null && work.numbersKeys()) {
            part = null;
        } else if (part != null) {
            work = ColumnWork.withoutKeys(rows, all).orElse(null);
        }
    }

    /**
     * Evaluates a range of rows that were {@link #prepare prepared}. The builder must be empty, and the caller clears it afterwards.
     *
     * @return the keys of the rows in {@code values}, or null if no row passed the filters or it {@link #hasHugeKeys}
     */
    @Nullable
    Batch evaluate(ColumnRows rows, int start, int count, RowValues values) throws Exception {
        if (memo != null
                && (memo.keys.size() > MAX_MEMOIZED_KEYS
                        || missBalance > 2L * MAX_MEMOIZED_KEYS
                        || memo.keys.bytes() > Batch.MAX_BYTES)) {
            memo = null;
            memoizes = false;
            plan(rows);
        }
        Objects.requireNonNull(work).run(rows, start, count, values);
        if (values.size() == 0) {
            return null;
        }
        position = 0;
        try {
            Object numbering = values.numbering();
            return numbering == null ? gather(rows, values) : lookUp(numbering, values);
        } catch (Exception e) {
            throw rows.failedAt(values.positions()[position], e);
        }
    }

    private @Nullable Batch gather(ColumnRows rows, RowValues values) throws Exception {
        if (!builder.hasRowType()) {
            builder.widen(key(rows, values));
        }
        Batch keys = gathered();
        if (part == null ? values.copyKeysTo(keys) : part.projectKeys(rows, values.positions(), values.size(), keys)) {
            return keys;
        }
        for (; position < values.size(); position++) {
            builder.add(key(rows, values));
            if (builder.bytes() > MAX_KEY_BYTES) {
                hasHugeKeys = true;
                return null;
            }
        }
        return builder.build();
    }

    private @Nullable Object key(ColumnRows rows, RowValues values) throws Exception {
        return part == null ? values.key(position) : part.make(rows, values.positions()[position]);
    }

    /** Returns a reused batch of the current key type. */
    @SuppressWarnings("ReferenceEquality") // the builder keeps its type object until it widens
    private Batch gathered() {
        return gathered != null && gathered.rowType() == builder.rowType() ? gathered : renewGathered();
    }

    /** A separate method, so that the JIT does not compile it into the code for each batch. */
    private Batch renewGathered() {
        gathered = new Batch(builder.rowType());
        return gathered;
    }

    /** Computes the keys whose numbers are new, and copies all others from the memo. */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    private @Nullable Batch lookUp(Object numbering, RowValues values) throws Exception {
        int count = values.size();
        if (memo == null || memo.numbering != numbering) {
            memo = new Memo(numbering, GroupByHash.of(numbers.rowType()), new Batch(builder.rowType()));
        }
        System.arraycopy(values.keyNumbers(), 0, numbers.column(0).open(count), 0, count);
        numbers.size(count);
        ids = ids.length < count ? new int[count] : ids;
        int known = memo.ids.size();
        long memoizedBytes = 0;
        memo.ids.add(numbers, ids);
        missBalance += 2L * (memo.ids.size() - known) - count / 2;
        for (; memo.ids.size() > known && position < count; position++) {
            if (ids[position] < 0) {
                ids[position] = ~ids[position];
                Object key = values.key(position);
                memoize(memo, key);
                memoizedBytes += scratch.position();
                if (memoizedBytes > MAX_KEY_BYTES) {
                    hasHugeKeys = true;
                    memo = null;
                    return null;
                }
                if (ids[position] == known) {
                    values.measureKey(key);
                }
            }
        }
        Batch keys = gathered();
        keys.pick(widened(memo), ids, 0, count);
        return keys;
    }

    private void memoize(Memo into, @Nullable Object key) {
        builder.widen(key);
        builder.check(key);
        widened(into).add(key, scratch);
    }

    @SuppressWarnings("ReferenceEquality") // the builder keeps its type object until it widens
    private Batch widened(Memo known) {
        if (known.keys.rowType() != builder.rowType()) {
            Batch wider = new Batch(builder.rowType());
            wider.recode(known.keys);
            known.keys = wider;
        }
        return known.keys;
    }
}
