package io.evenkeel.internal.format.file;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.Compression;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.PendingFile;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes a partition's rows to a file and publishes it when the driver authorizes the commit. An attempt that fails or
 * is not chosen leaves no file. Immutable; created by {@link JobOutput}.
 */
public record PartFileOutput<T>(OutputTarget target, RowFormat<T> format, Compression compression)
        implements PartitionAction<T, WrittenPart> {

    @Override
    public WrittenPart run(Records<T> rows, TaskContext context) throws Exception {
        String name = WrittenPart.fileName(context.partition(), format.suffix() + compression.suffix());
        AttemptOutput attempt = target.open(context);
        try {
            CountedStream counted = create(attempt, name);
            long written = writeFile(rows, counted, attempt.path(name), context);
            context.counters().addWritten(written, counted.bytes());
            context.requireCommit();
            return new WrittenPart(context.partition(), name, written, counted.bytes(), publish(attempt, name));
        } catch (Exception | Error e) {
            attempt.remove(e);
            throw e;
        }
    }

    /** A file is numbered as its task is; those of a hot partition that was read in parts follow each other. */
    @Override
    public PartitionVisibility sight() {
        return PartitionVisibility.COUNT;
    }

    private static CountedStream create(AttemptOutput attempt, String name) {
        try {
            return new CountedStream(attempt.create(name));
        } catch (IOException e) {
            throw failed(attempt.path(name), e);
        }
    }

    private long writeFile(Records<T> rows, CountedStream counted, FilePath file, TaskContext context)
            throws Exception {
        RowWriter<T> writer;
        try {
            writer = format.open(CompressedOutput.of(compression, counted), context);
        } catch (IOException e) {
            Closing.after(e, counted);
            throw failed(file, e);
        } catch (RuntimeException | Error e) {
            Closing.after(e, counted);
            throw e;
        }
        long written;
        try {
            written = writeAll(rows, writer, file, context);
        } catch (Exception | Error e) {
            Closing.after(e, writer);
            throw e;
        }
        try {
            writer.close();
        } catch (IOException e) {
            throw failed(file, e);
        }
        context.counters().addMalformedInputs(writer.repaired());
        return written;
    }

    private long writeAll(Records<T> rows, RowWriter<T> writer, FilePath file, TaskContext context) throws Exception {
        FileSink<T> sink = new FileSink<>(context) {
            @Override
            void write(T row) {
                try {
                    writer.write(row);
                } catch (IOException e) {
                    throw failed(file, e);
                }
            }

            @Override
            void writeAll(SelectedRows batch) throws FailedRowException {
                try {
                    writer.writeAll(batch);
                } catch (IOException e) {
                    throw failed(file, e);
                }
            }
        };
        long written = sink.drain(rows, format);
        try {
            writer.finish();
        } catch (IOException e) {
            throw failed(file, e);
        }
        return written;
    }

    static List<PendingFile> publish(AttemptOutput attempt, String name) {
        try {
            return attempt.publish(name);
        } catch (IOException e) {
            throw failed(attempt.path(name), e);
        }
    }

    static EngineException failed(FilePath file, IOException cause) {
        boolean missingRight = cause instanceof AccessDeniedException || cause instanceof NoSuchFileException;
        return new EngineException(
                missingRight ? ErrorCode.OUTPUT_NOT_WRITABLE : ErrorCode.DISK_FAILED,
                file + " can't be written: " + FileFailures.reason(cause) + freeSpace(file),
                cause);
    }

    private static String freeSpace(FilePath file) {
        try {
            Path directory = file instanceof LocalPath local ? local.path().getParent() : null;
            return directory == null
                    ? ""
                    : " (" + (Files.getFileStore(directory).getUsableSpace() >> 20) + " MB free)";
        } catch (IOException e) {
            return "";
        }
    }
}
