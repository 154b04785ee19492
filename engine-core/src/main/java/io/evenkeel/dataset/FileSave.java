package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Compression;
import io.evenkeel.file.SaveMode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.internal.format.file.OutputSettings;
import io.evenkeel.internal.format.file.RowFormat;
import io.evenkeel.internal.format.file.RowPath;
import io.evenkeel.internal.format.file.TableUpdate;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.format.text.PartitionValues;
import io.evenkeel.internal.optimizer.DecimalLineage;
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
 * The job that writes a dataset to a directory, in any format. Immutable.
 *
 * @param mode the behavior if the directory exists
 * @param partitionColumns the columns stored in the paths instead of in the files; empty for unpartitioned output
 */
record FileSave<T>(
        Dataset<T> rows, String directory, SaveMode mode, Compression compression, List<String> partitionColumns) {

    FileSave(Dataset<T> rows, String directory) {
        this(rows, directory, SaveMode.ERROR_IF_EXISTS, Compression.NONE, List.of());
    }

    FileSave<T> withOverwrite(boolean overwrite) {
        return withMode(overwrite ? SaveMode.OVERWRITE : SaveMode.ERROR_IF_EXISTS);
    }

    <R> FileSave<R> withRows(Dataset<R> changed) {
        return new FileSave<>(changed, directory, mode, compression, partitionColumns);
    }

    FileSave<T> withMode(SaveMode changed) {
        return new FileSave<>(rows, directory, changed, compression, partitionColumns);
    }

    FileSave<T> withCompression(Compression changed) {
        return new FileSave<>(rows, directory, mode, changed, partitionColumns);
    }

    FileSave<T> withPartitionColumns(List<String> changed) {
        return new FileSave<>(rows, directory, mode, compression, List.copyOf(changed));
    }

    /** Runs the job. It either completes the directory or changes nothing. */
    void run(RowFormat<T> format, CallSite site) {
        run(format, List.of(), site);
    }

    /**
     * Runs the job for rows that may be lists or arrays.
     *
     * @param fields the column names of such rows
     */
    void run(RowFormat<T> given, List<String> fields, CallSite site) {
        checkSparkSettings(given);
        RowFormat<T> format = given.withDecimalTypes(() -> DecimalLineage.of(rows.node));
        RowPath<T> path = new RowPath<>(partitionColumns, fields);
        MovingPositions positions = MovingPositions.of(rows.node);
        positions.requireUnwritten();
        JobOutput output = prepare(format, positions);
        try {
            PlanNode node = plan(
                    format.rowClass()
                            .flatMap(type -> PartitionKeys.of(type, partitionColumns))
                            .orElse(path),
                    site);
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

    private void checkSparkSettings(RowFormat<T> format) {
        if (format.suffix().endsWith(".csv")) {
            SparkResultSettings.check(rows.session.configuration(), Use.WRITE_CSV);
        } else if (format.suffix().endsWith(".parquet")) {
            SparkResultSettings.check(rows.session.configuration(), Use.WRITE_PARQUET);
            SparkResultSettings.check(
                    rows.session.configuration(), Use.WRITE_PARQUET_INSTANTS, format::hasInstantColumns);
        }
    }

    /** Returns the plan that {@link #run} executes. */
    String explain() {
        CallSite site = CallSites.of("partitionBy");
        return rows.session.explain(plan(new RowPath<>(partitionColumns, List.of()), site), PartitionVisibility.COUNT);
    }

    /** Groups the rows of each path, so that a task has one file open at a time and writes few of them. */
    private PlanNode plan(SerializableFunction<?, ?> key, CallSite site) {
        return partitionColumns.isEmpty() ? rows.node : rows.gathered(site, key);
    }

    private JobOutput prepare(RowFormat<T> format, MovingPositions positions) {
        boolean replacesPartitions = replacesPartitions();
        if (replacesPartitions && partitionColumns.isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "OVERWRITE_PARTITIONS needs partitionBy; use OVERWRITE to replace all of " + directory);
        }
        if (replacesPartitions && !positions.all().isEmpty()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "dynamic partition overwrite would delete the rows that earlier runs of " + positions.names()
                            + " wrote to the same partitions, and they are not read again; use SaveMode.APPEND");
        }
        return replacesPartitions || mode == SaveMode.APPEND
                ? JobOutput.prepare(
                        directory,
                        new TableUpdate(
                                replacesPartitions, partitionColumns, format.suffix(), PartitionValues::normalize))
                : JobOutput.prepare(directory, mode == SaveMode.OVERWRITE, inputs());
    }

    private boolean replacesPartitions() {
        boolean isDynamic = rows.session.configuration().get(OutputSettings.PARTITION_OVERWRITE_MODE)
                == OutputSettings.PartitionOverwriteMode.DYNAMIC;
        return mode == SaveMode.OVERWRITE_PARTITIONS
                || (mode == SaveMode.OVERWRITE && isDynamic && !partitionColumns.isEmpty());
    }

    /** Returns the input paths, which an overwrite must not replace. */
    private Set<StoredFile> inputs() {
        Set<StoredFile> inputs = new LinkedHashSet<>();
        for (PlanNode node : PlanOrder.of(rows.node)) {
            if (node instanceof SourceNode source && source.source() instanceof FileSource<?> files) {
                inputs.addAll(files.protectedPaths());
            }
        }
        return inputs;
    }
}
