package io.evenkeel.internal.format.file;

import io.evenkeel.error.Closing;
import io.evenkeel.file.Compression;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.operator.TaskContext;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes a partition's rows, which are clustered by partition directory, to one file per directory. The files are
 * published together. Immutable.
 *
 * @param place the directory that a row belongs to
 */
record PartitionDirectoryOutput<T>(
        OutputTarget target,
        RowFormat<T> format,
        Compression compression,
        SerializableFunction<? super T, String> place)
        implements PartitionAction<T, WrittenPart> {

    @Override
    public WrittenPart run(Records<T> rows, TaskContext context) throws Exception {
        String name = WrittenPart.fileName(context.partition());
        AttemptOutput attempt = target.open(context);
        try {
            OpenPlace open = new OpenPlace(attempt, name, context);
            long records;
            try {
                records = open.drain(rows, format);
                open.end();
            } catch (Exception | Error e) {
                Closing.after(e, open);
                throw e;
            }
            context.counters().addWritten(records, open.bytes);
            context.requireCommit();
            return new WrittenPart(
                    context.partition(), name, records, open.bytes, PartFileOutput.publish(attempt, name), open.types);
        } catch (Exception | Error e) {
            attempt.remove(e);
            throw e;
        }
    }

    @Override
    public PartitionVisibility sight() {
        return PartitionVisibility.COUNT;
    }

    /** The file that is being written. Confined to the task's thread. */
    private final class OpenPlace extends FileSink<T> implements Closeable {

        private final AttemptOutput attempt;
        private final String name;
        private final TaskContext context;
        private String path = "";
        private FilePath file;
        private @Nullable CountedStream stream;
        private @Nullable RowWriter<T> writer;

        private long bytes;
        private PartitionTypes types = PartitionTypes.NONE;

        OpenPlace(AttemptOutput attempt, String name, TaskContext context) {
            super(context);
            this.attempt = attempt;
            this.name = name;
            this.context = context;
            this.file = attempt.path(name);
        }

        @Override
        void write(T row) throws Exception {
            RowWriter<T> open = writerOf(row);
            try {
                open.write(row);
            } catch (IOException e) {
                throw PartFileOutput.failed(file, e);
            }
        }

        @Override
        @SuppressWarnings("unchecked") // the rows have the user's declared type
        void writeAll(SelectedRows rows) throws Exception {
            IntPredicate continues = place instanceof RowPath<? super T> typed ? typed.continues(rows) : row -> false;
            for (int from = 0, to = 1; from < rows.size(); from = to++) {
                while (to < rows.size() && continues.test(to)) {
                    to++;
                }
                RowWriter<T> open = writerOf((T) rows.row(from));
                try {
                    open.writeAll(rows.slice(from, to));
                } catch (IOException e) {
                    throw PartFileOutput.failed(file, e);
                }
            }
        }

        private RowWriter<T> writerOf(T row) throws Exception {
            String next = place.apply(row);
            RowWriter<T> open = writer;
            if (open != null && next.equals(path)) {
                return open;
            }
            end();
            path = next;
            if (place instanceof RowPath<? super T> typed) {
                types = types.merge(typed.types(row));
            }
            return open();
        }

        private RowWriter<T> open() {
            String inOutput = EmptyPartitionValues.filePath(path, name, format.suffix() + compression.suffix());
            file = attempt.path(inOutput);
            try {
                CountedStream counted = new CountedStream(attempt.create(inOutput));
                stream = counted;
                RowWriter<T> opened = format.open(CompressedOutput.of(compression, counted), context);
                writer = opened;
                return opened;
            } catch (IOException e) {
                throw PartFileOutput.failed(file, e);
            }
        }

        /** Ends the file, if one is open. */
        void end() {
            RowWriter<T> ending = writer;
            CountedStream ended = stream;
            if (ending == null || ended == null) {
                return;
            }
            try {
                ending.finish();
                writer = null;
                stream = null;
                ending.close();
            } catch (IOException e) {
                throw PartFileOutput.failed(file, e);
            }
            context.counters().addMalformedInputs(ending.repaired());
            bytes += ended.bytes();
        }

        @Override
        public void close() throws IOException {
            Closeable open = writer == null ? stream : writer;
            writer = null;
            stream = null;
            if (open != null) {
                open.close();
            }
        }
    }
}
