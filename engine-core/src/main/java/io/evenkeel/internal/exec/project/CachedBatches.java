package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.codegen.SeenForm;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects rows. The first ones are looked at: records become columns, with the records and numbers that they hold. Where later
 * rows are otherwise the form changes; rows that can't be taken apart are kept as they are. Confined to one thread.
 */
public final class CachedBatches {

    /** So many are looked at before the form is chosen; fewer are kept as they are. */
    private static final int LOOKED_AT = 64;

    private static final int MOST_ROWS = 1 << 13;

    /** How often it looks what batches share. */
    private static final int SHARED_EVERY = 1 << 6;

    private final ObjectSizes objects;
    private final RowSizes sizes;
    private final KeptColumns copies;
    private final List<RowBatch> batches = new ArrayList<>();

    /** The first rows, until there are enough. */
    private List<@Nullable Object> first = new ArrayList<>();

    private RowSizes firstSizes;
    private @Nullable OpenBatch open;
    private long fullBytes;

    /** What batches share, as it was when rows were last counted. */
    private long sharedBytes;

    private long rows;

    /** @param sizes measures what is kept as an object */
    public CachedBatches(ObjectSizes sizes) {
        this.objects = sizes;
        this.copies = new KeptColumns(sizes);
        this.sizes = new RowSizes(sizes);
        this.firstSizes = new RowSizes(sizes);
    }

    /** Adds a row, which must not change any more. */
    public void add(@Nullable Object row) {
        OpenBatch current = open;
        if (current == null) {
            first.add(row);
            firstSizes.add(row);
            if (first.size() == LOOKED_AT) {
                begin(SeenForm.of(first));
            }
            return;
        }
        if (!current.takes(row)) {
            endAll();
            current = opened(current instanceof OpenColumns columns ? columns.with(row) : null);
        } else if (current.size() == MOST_ROWS) {
            end(current);
            current = current.next(MOST_ROWS);
        }
        open = current;
        current.add(row);
        if ((++rows & SHARED_EVERY - 1) == 0) {
            sharedBytes = current.sharedBytes();
        }
    }

    private void begin(@Nullable Made form) {
        OpenBatch opened = opened(form);
        first.forEach(opened::add);
        open = opened;
        first = new ArrayList<>();
        firstSizes = new RowSizes(objects);
    }

    private OpenBatch opened(@Nullable Made form) {
        return Optional.ofNullable(form)
                .flatMap(RecordLoops::of)
                .<OpenBatch>map(loops -> new OpenColumns(loops, sizes, 2 * LOOKED_AT))
                .orElseGet(() -> new OpenObjects(sizes, 2 * LOOKED_AT));
    }

    private void end(OpenBatch full) {
        RowBatch batch = full.finish();
        batches.add(batch);
        fullBytes += full.bytes() - (batch instanceof ColumnBatch columns ? columns.pack() : 0);
    }

    /** Adds rows that lie in columns, and have no steps; false if they are too few to be a batch. */
    public boolean addAll(ColumnRows added) {
        if (added.size() < ColumnBatch.FEWEST_ROWS) {
            return false;
        }
        endAll();
        ColumnBatch batch = added.whole().orElseGet(() -> copies.copy(added));
        batches.add(batch);
        fullBytes += batch.bytes();
        return true;
    }

    /** Whatever comes next shares nothing with the rows so far. */
    private void endAll() {
        if (!first.isEmpty()) {
            begin(null);
        }
        OpenBatch last = open;
        if (last != null) {
            last.finishShared();
            end(last);
            fullBytes += last.sharedBytes();
            open = null;
            sharedBytes = 0;
        }
    }

    /** What the rows take. */
    public long bytes() {
        return fullBytes + (open == null ? 0 : open.bytes()) + sharedBytes + sizes.bytes() + firstSizes.bytes();
    }

    /** All rows so far; nothing is added any more. */
    public List<RowBatch> finish() {
        endAll();
        return List.copyOf(batches);
    }
}
