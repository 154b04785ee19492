package io.evenkeel.internal.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes a dataset to new data files of a table. Rows are shuffled by partition, so that a task has one file open at a
 * time and a small partition gets one file; adaptive execution splits a hot partition over several tasks. Immutable.
 */
public final class DataFileJob<R> implements PartitionAction<R, List<WrittenFile>> {

    private final DataFileFormat format;
    private final TableLayout layout;
    private final RowPartitioner<R> partitioner;

    private DataFileJob(DataFileFormat format, TableLayout layout) {
        this.format = format;
        this.layout = layout;
        this.partitioner = new RowPartitioner<>(format, layout);
    }

    /** Checks the row class against the table, and runs the job. If it fails, the files are deleted. */
    public static <R> List<WrittenFile> write(
            String table, Dataset<R> rows, DataFileFormat format, TableLayout layout) {
        TableFiles.check(table, format);
        DataFileJob<R> job = new DataFileJob<>(format, layout);
        List<WrittenFile> files = new ArrayList<>();
        try {
            rows.writeGroups("saveRecords", layout.sourceIds().isEmpty() ? null : job.partitioner, job, files::addAll);
        } catch (RuntimeException | Error e) {
            delete(files);
            throw e;
        }
        return files;
    }

    /** Deletes files that were not committed. */
    public static void delete(List<WrittenFile> files) {
        files.forEach(file -> TableStorage.delete(file.location()));
    }

    @Override
    public PartitionVisibility sight() {
        return PartitionVisibility.NONE;
    }

    @Override
    public List<WrittenFile> run(Records<R> rows, TaskContext context) throws Exception {
        try (Output output = new Output(context)) {
            rows.forEachRemaining(output);
            return output.finish();
        }
    }

    /** The files of one attempt, which are deleted unless it finishes. Confined to the task's thread. */
    private final class Output implements Sink<R>, Closeable {
        private final TaskContext context;
        private final String attempt = UUID.randomUUID().toString();
        private final List<WrittenFile> files = new ArrayList<>();
        private @Nullable DataFileWriter open;
        private @Nullable Object[] partition = {};

        Output(TaskContext context) {
            this.context = context;
        }

        @Override
        public boolean accept(R row) throws IOException {
            if (row == null) {
                throw new EngineException(ErrorCode.INVALID_ARGUMENT, "a row of a table must not be null");
            }
            @Nullable Object[] next = partitioner.partitionOf(row);
            DataFileWriter writer = open;
            if (writer == null || writer.size() >= format.targetBytes() || !Arrays.deepEquals(next, partition)) {
                finishFile();
                partition = next;
                String name = String.format(
                        Locale.ROOT,
                        "part-%05d-%s-%05d.parquet",
                        context.partition().value(),
                        attempt,
                        files.size());
                writer = TableFiles.create(format, layout.location(Arrays.asList(next), name));
                open = writer;
            }
            writer.write(row);
            return true;
        }

        private void finishFile() throws IOException {
            try (DataFileWriter writer = open) {
                open = null;
                if (writer != null) {
                    files.add(writer.finish(new ArrayList<>(Arrays.asList(partition))));
                }
            }
        }

        List<WrittenFile> finish() throws IOException {
            finishFile();
            context.checkCancelled();
            List<WrittenFile> all = new ArrayList<>(files);
            files.clear();
            return all;
        }

        @Override
        public void close() throws IOException {
            delete(files);
            if (open != null) {
                open.close();
            }
        }
    }
}
