package io.evenkeel.internal.exec.group;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.vector.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Sorts the small groups ahead of a cursor by a field, many at a time. Confined to the task's thread. */
final class PresortedGroups {
    private final RowDecoder decoder;
    private final SerializableFunction<Object, Object> field;
    private final CodecRegistry codecs;

    /** Created for the first batch. */
    private @Nullable GroupSorter sorter;

    private boolean needsObjects;
    private IntFunction<@Nullable Object> values = position -> null;
    private int[] starts = {0};
    private int next;

    /** @param field a pure function whose results are in their natural order, nulls first */
    PresortedGroups(RowDecoder decoder, SerializableFunction<Object, Object> field, CodecRegistry codecs) {
        this.decoder = decoder;
        this.field = field;
        this.codecs = codecs;
    }

    /** Returns the values of the cursor's next group, or null if the caller has to sort them. Call it once before each move. */
    @Nullable
    List<@Nullable Object> next(GroupCursor groups) {
        if (next == starts.length - 1 && !sortAhead(groups)) {
            return null;
        }
        int start = starts[next];
        int end = starts[++next];
        List<@Nullable Object> list = new ArrayList<>(end - start);
        for (int position = start; position < end; position++) {
            list.add(values.apply(position));
        }
        return list;
    }

    private boolean sortAhead(GroupCursor groups) {
        GroupBatch batch = needsObjects ? null : groups.peek();
        if (batch == null) {
            return false;
        }
        sorter = sorter == null ? new GroupSorter(decoder.rowType(), field, KeyOrder.ASCENDING, codecs) : sorter;
        Batch sorted = sorter.sort(batch, null);
        if (sorted == null) {
            needsObjects = true;
            return false;
        }
        values = decoder.ofUnchanging(sorted);
        starts = batch.starts();
        next = 0;
        return true;
    }
}
