package io.evenkeel.dataset;

import io.evenkeel.file.Compression;
import io.evenkeel.internal.file.FileSource;
import io.evenkeel.internal.file.JobOutput;
import io.evenkeel.internal.file.RowFormat;
import io.evenkeel.internal.file.RowPath;
import io.evenkeel.internal.file.WrittenPart;
import io.evenkeel.internal.operator.PartitionAction;
import io.evenkeel.internal.packing.StoredFile;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The job that writes a dataset to a directory, whatever the format. Immutable.
 *
 * @param overwrite whether a directory that is there is replaced, once the job has succeeded
 * @param partitionColumns those that stand in the paths of the files and not in these; none for files side by side
 */
record FileSave<T>(
        Dataset<T> rows, String directory, boolean overwrite, Compression compression, List<String> partitionColumns) {

    FileSave(Dataset<T> rows, String directory) {
        this(rows, directory, false, Compression.NONE, List.of());
    }

    FileSave<T> withOverwrite(boolean changed) {
        return new FileSave<>(rows, directory, changed, compression, partitionColumns);
    }

    FileSave<T> withCompression(Compression changed) {
        return new FileSave<>(rows, directory, overwrite, changed, partitionColumns);
    }

    FileSave<T> withPartitionColumns(List<String> changed) {
        return new FileSave<>(rows, directory, overwrite, compression, List.copyOf(changed));
    }

    /** Runs the job. Either the directory is complete in the end, or everything is as it was. */
    void run(RowFormat<T> format, CallSite site) {
        run(format, List.of(), site);
    }

    /**
     * The same.
     *
     * @param fields the names of the values of rows that are lists or arrays
     */
    void run(RowFormat<T> format, List<String> fields, CallSite site) {
        RowPath<T> path = new RowPath<>(partitionColumns, fields);
        MovingPositions positions = MovingPositions.of(rows.node);
        JobOutput output = JobOutput.prepare(directory, overwrite, inputs());
        try {
            PlanNode node = plan(path, site);
            PartitionAction<T, WrittenPart> writer = partitionColumns.isEmpty()
                    ? output.writer(format, compression)
                    : output.writer(format, compression, path);
            List<WrittenPart> parts = new ArrayList<>();
            rows.session.<T, WrittenPart>run(node, writer, site, (partition, part) -> parts.add(part));
            positions.commitWith(Optional.of(output.location().uri().toString()));
            output.commit(parts, Math.max(parts.size(), node.partitions()), positions.runs());
            positions.moveOn();
        } catch (RuntimeException | Error e) {
            output.abort(e);
            throw e;
        }
    }

    /** Returns the plan that {@link #run} executes. */
    String explain() {
        CallSite site = CallSites.of("partitionBy");
        return rows.session.explain(plan(new RowPath<>(partitionColumns, List.of()), site), true);
    }

    /** Groups the rows of each path, so that a task has one file open at a time and writes few of them. */
    private PlanNode plan(RowPath<T> path, CallSite site) {
        return partitionColumns.isEmpty() ? rows.node : rows.gathered(site, path);
    }

    /** The files that the rows are read from. */
    private Set<StoredFile> inputs() {
        Set<StoredFile> inputs = new LinkedHashSet<>();
        for (PlanNode node : PlanOrder.of(rows.node)) {
            if (node instanceof SourceNode source && source.source() instanceof FileSource<?> files) {
                inputs.addAll(files.files());
            }
        }
        return inputs;
    }
}
