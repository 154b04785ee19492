package io.evenkeel.dataset;

import io.evenkeel.internal.checkpoint.CheckpointOutput;
import io.evenkeel.internal.checkpoint.CheckpointSource;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.plan.CallSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads and writes object files, which store encoded rows in the checkpoint format. Stateless. */
final class ObjectFiles {

    private ObjectFiles() {}

    static <T> void write(Dataset<T> rows, String directory, CallSite site) {
        MovingPositions positions = MovingPositions.of(rows.node);
        positions.requireUnwritten();
        JobOutput output = JobOutput.prepare(directory, false, List.of());
        try {
            List<WrittenPart> parts = new ArrayList<>();
            rows.session.<Object, WrittenPart>run(
                    rows.node, CheckpointOutput.of(output), site, (partition, part) -> parts.add(part));
            positions.commitWith(Optional.of(output.location().uri().toString()));
            output.commitCounted(parts, rows.node.partitions(), positions.runs());
            positions.moveOn();
        } catch (RuntimeException | Error e) {
            output.abort(e);
            throw e;
        }
    }

    @SuppressWarnings("unchecked") // the program declares the row type
    static <T> RowSource<T> read(String directory) {
        return (RowSource<T>) CheckpointSource.ofDirectory(directory);
    }
}
