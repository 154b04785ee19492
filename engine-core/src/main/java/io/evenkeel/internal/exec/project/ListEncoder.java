package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.ListEncoding;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes lists from their child vectors without creating them: the inverse of {@link EncodedLists}. It projects a batch
 * of elements at a time. Confined to the task's thread.
 */
final class ListEncoder implements CollectionEncoder {
    private final Codec<Object> codec;
    private final ByteWriter out = new ByteWriter(0);
    private final int[] children = new int[Batch.MAX_ROWS];

    /** Null until a list has shown the codec of the elements, and again once that has rejected one. */
    private @Nullable Plan plan;

    private int lastLength;

    /** How the lists of one kind with elements of one form are written. */
    private record Plan(
            RecordLoops records,
            Class<?> listClass,
            ListEncoding.Header header,
            Batch elements,
            BatchProjection projection) {}

    /** @param codec a {@link ListEncoding} */
    ListEncoder(Codec<Object> codec) {
        this.codec = codec;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    public boolean encode(Vector column, int count) {
        Dictionary lists = column.dictionary();
        if (!(lists.listElements() instanceof ListElements child)) {
            return false;
        }
        ColumnRows all = child.rows();
        long[] ids = column.words(count);
        if (plan == null
                || plan.records != all.records()
                || plan.listClass != child.list(0, 0).getClass()) {
            plan = newPlan(child, all.records(), lists, ids, count);
        }
        Dictionary encoded = Dictionary.flat(codec, count, lastLength + lastLength / 8);
        long[] encodedIds = new long[count];
        if (plan == null || !write(plan, all, lists, ids, encoded, encodedIds)) {
            plan = null;
            return false;
        }
        lastLength = encoded.start(encoded.size());
        System.arraycopy(encodedIds, 0, column.open(count), 0, count);
        column.use(encoded);
        return true;
    }

    /** Takes the first list with elements as the example. Returns null if there is none, or its elements have no columns. */
    private @Nullable Plan newPlan(ListElements child, RecordLoops records, Dictionary lists, long[] ids, int count) {
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            if (lists.length(id) > 0) {
                List<?> example = child.list(lists.start(id), lists.start(id) + 1);
                ListEncoding.Header header = ((ListEncoding) codec).headerOf(example);
                Batch elements = new Batch(RowType.of(header.elementCodec()));
                return elements.codec().accepts(null)
                        ? null
                        : new Plan(
                                records,
                                child.list(0, 0).getClass(),
                                header,
                                elements,
                                new BatchProjection(records, records.form(), elements));
            }
        }
        return null;
    }

    private boolean write(
            Plan known, ColumnRows all, Dictionary lists, long[] ids, Dictionary into, long[] encodedIds) {
        int count = encodedIds.length;
        known.elements.size(0);
        int next = 0;
        for (int row = 0; row < count; row++) {
            int id = (int) ids[row];
            if (id == 0) {
                continue;
            }
            out.reset();
            int size = lists.length(id);
            if (size == 0) { // which may have been added as an object of any class
                Object list = Objects.requireNonNull(lists.value(id));
                if (!codec.accepts(list)) {
                    return false;
                }
                codec.write(list, out);
            } else {
                known.header.write(size, out);
            }
            for (int element = 0; element < size && out.position() <= Batch.MAX_BYTES; element++) {
                if (next == known.elements.size()) {
                    int found = findElements(lists, ids, row, count, element, Batch.maxRows(known.elements.columns()));
                    if (!known.projection.take(all.columns(), children, found)) {
                        return false;
                    }
                    next = 0;
                }
                known.elements.write(next++, out);
            }
            if ((long) into.start(into.size()) + out.position() > Batch.MAX_BYTES) {
                return false;
            }
            encodedIds[row] = into.add(out.array(), 0, out.position());
        }
        return true;
    }

    /** Stores the positions of the next elements, from one of a row on, and returns their number. */
    private int findElements(Dictionary lists, long[] ids, int firstRow, int count, int skipped, int max) {
        int found = 0;
        for (int row = firstRow; row < count && found < max; row++) {
            int id = (int) ids[row];
            for (int element = row == firstRow ? skipped : 0; element < lists.length(id) && found < max; element++) {
                children[found++] = lists.start(id) + element;
            }
        }
        return found;
    }
}
