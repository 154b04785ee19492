package io.evenkeel.iceberg;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.iceberg.SnapshotRef;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableScan;

/**
 * Which snapshot of a table is read. Immutable.
 *
 * @param title how it was chosen, for messages
 */
record Version(String title, BiFunction<Table, TableScan, TableScan> choice) {

    static final Version CURRENT = new Version("", (table, scan) -> scan);

    static Version snapshot(long id) {
        return new Version("snapshot " + id, (table, scan) -> scan.useSnapshot(id));
    }

    static Version asOf(Instant time) {
        return new Version("the time " + time, (table, scan) -> scan.asOfTime(time.toEpochMilli()));
    }

    static Version reference(String name, boolean isTag) {
        String title = (isTag ? "tag '" : "branch '") + name + "'";
        return new Version(title, (table, scan) -> {
            List<String> names = table.refs().entrySet().stream()
                    .filter(entry -> entry.getValue().isTag() == isTag)
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toList();
            if (!names.contains(name) && (isTag || !name.equals(SnapshotRef.MAIN_BRANCH))) {
                throw new IllegalArgumentException("it has no " + title + "; it has " + names);
            }
            return scan.useRef(name);
        });
    }

    /** Returns the next choice, unless this is one already. */
    Version then(Version next) {
        if (!title.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "both " + title + " and " + next.title + " are specified; remove one");
        }
        return next;
    }
}
