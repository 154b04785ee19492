package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.BorrowedPages;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.RowContainer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One row of any type per group, stored without objects. A new row is appended, and the one that it replaces stays until
 * the next compaction. Confined to the task's thread.
 */
final class GroupRows {

    private static final int PAGE_BYTES = 1 << 18;

    /** Up to this size counts as a buffer of the operator: it is neither compacted nor accounted for. */
    private static final long BUFFER_BYTES = 1 << 18;

    private static final int MAX_ROWS_PER_GROUP = 3;

    private final CodecRegistry codecs;
    private final RowTypeMatcher matcher = new RowTypeMatcher();

    /** Null before the first row. */
    private @Nullable RowType type;

    private @Nullable RowContainer rows;
    private @Nullable Batch reused;
    private SpareArrays arrays = SpareArrays.NONE;
    private BorrowedPages pages = new BorrowedPages(arrays);
    private int[] positions = {};
    private int groups;
    private int size;
    private long bytes;

    GroupRows(CodecRegistry codecs) {
        this.codecs = codecs;
    }

    /** Assigns each row of a batch to a group. A lower group that has none yet gets an arbitrary one. */
    void put(Batch batch, int[] targets) {
        if (type == null) {
            rewrite(batch.rowType());
        } else {
            matcher.widened(type, batch.rowType(), codecs).ifPresent(this::rewrite);
        }
        for (int row = 0; row < batch.size(); row++) {
            positions[targets[row]] = size + row;
            groups = Math.max(groups, targets[row] + 1);
        }
        append(batch);
        if (size > (long) MAX_ROWS_PER_GROUP * groups && bytes > BUFFER_BYTES) {
            rewrite(Objects.requireNonNull(type));
        }
    }

    private void append(Batch batch) {
        Batch converted = matcher.converted(batch, Objects.requireNonNull(type));
        bytes = Objects.requireNonNull(rows).bytes(converted);
        rows.add(converted);
        size += batch.size();
    }

    /** Copies the current row of each group into a new container. */
    private void rewrite(RowType wanted) {
        GroupRows copy = new GroupRows(codecs);
        copy.type = wanted;
        copy.pages = new BorrowedPages(arrays);
        copy.rows = new RowContainer(wanted, copy.pages::allocate, PAGE_BYTES);
        while (copy.size < groups) {
            copy.append(getTransient(copy.size, groups - copy.size));
        }
        Positions.ascend(0, groups, positions);
        type = wanted;
        reused = null;
        rows = copy.rows;
        pages.release();
        pages = copy.pages;
        size = copy.size;
        bytes = copy.bytes;
    }

    /** Returns a new batch of the rows of consecutive groups: {@code count} of them, or as many as fit. */
    Batch get(int first, int count) {
        return read(first, count, new Batch(Objects.requireNonNull(type)));
    }

    /** Returns a new batch of the rows of any groups, up to {@link #rowsAtATime}. */
    Batch pick(int[] ids, int count) {
        int[] wanted = new int[count];
        Arrays.setAll(wanted, i -> positions[ids[i]]);
        return take(wanted, new Batch(Objects.requireNonNull(type)));
    }

    int rowsAtATime() {
        return Objects.requireNonNull(rows).rowsAtATime();
    }

    /** Returns the number of groups that it has room for. */
    int capacity() {
        return positions.length;
    }

    /** Returns the number of groups that have a row. */
    int groups() {
        return groups;
    }

    /** Works like {@link #get}, but reuses the vectors and flat dictionaries of its previous result. */
    Batch getTransient(int first, int count) {
        reused = reused == null ? new Batch(Objects.requireNonNull(type)) : reused;
        reused.recycleFlat();
        return read(first, count, reused);
    }

    private Batch read(int first, int count, Batch batch) {
        return take(Arrays.copyOfRange(positions, first, first + Math.min(count, rowsAtATime())), batch);
    }

    private Batch take(int[] wanted, Batch batch) {
        Objects.requireNonNull(rows).take(wanted, wanted.length, batch);
        return batch;
    }

    /** Makes room for this many groups, and takes later pages from a pool. */
    void resize(int capacity, SpareArrays pool) {
        arrays = pool;
        positions = pool.resize(positions, capacity);
    }

    /** Returns the memory to the pool. Batches from {@link #get} stay valid. */
    void release() {
        rows = null;
        pages.release();
        positions = arrays.resize(positions, 0);
    }

    /** Returns the memory of the rows, with room for the copy that a compaction makes. */
    long bytes() {
        return Math.max(0, bytes + bytes / MAX_ROWS_PER_GROUP - 2 * BUFFER_BYTES);
    }
}
