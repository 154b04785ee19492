package io.evenkeel.internal.combine;

import io.evenkeel.error.Cleanup;
import io.evenkeel.internal.sort.RecordList;
import io.evenkeel.internal.sort.SpillableRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The values of a group, for each side; used again from group to group. Confined to the task's thread. */
final class GroupSides implements AutoCloseable {

    private final List<SpillableRecords> sides = new ArrayList<>();

    GroupSides(SpillContext context, int count) {
        for (int side = 0; side < count; side++) {
            sides.add(new SpillableRecords(context));
        }
    }

    /** Puts the value of a record in the sorter's form to its side. */
    void append(byte[] record, int offset, int length) throws IOException {
        int valueOffset = RecordGrouper.KEY + RecordGrouper.keyLength(record, offset) + 1;
        append(record[offset + valueOffset - 1], record, offset + valueOffset, length - valueOffset);
    }

    /** Puts a value to a side. */
    void append(int side, byte[] bytes, int offset, int length) throws IOException {
        sides.get(side).append(bytes, offset, length);
    }

    RecordList records(int side) {
        return sides.get(side);
    }

    void clear() throws IOException {
        for (SpillableRecords side : sides) {
            side.clear();
        }
    }

    @Override
    public void close() throws IOException {
        Cleanup cleanup = new Cleanup();
        for (SpillableRecords side : sides) {
            cleanup.run(side::close);
        }
        cleanup.throwFailure();
    }
}
