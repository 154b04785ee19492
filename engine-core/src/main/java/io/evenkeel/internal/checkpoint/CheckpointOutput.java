package io.evenkeel.internal.checkpoint;

import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.format.file.AttemptOutput;
import io.evenkeel.internal.format.file.CountedStream;
import io.evenkeel.internal.format.file.JobOutput;
import io.evenkeel.internal.format.file.OutputFiles;
import io.evenkeel.internal.format.file.OutputTarget;
import io.evenkeel.internal.format.file.WrittenPart;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Writes a partition to its checkpoint file: first to a file of this attempt, which is renamed when the driver
 * authorizes the commit. An attempt that fails or is not chosen leaves no file. Immutable.
 */
public final class CheckpointOutput implements PartitionAction<Object, WrittenPart> {

    private static final int CHECK_EVERY = 1 << 12;

    private final OutputTarget target;

    /** Writes to an output. */
    public CheckpointOutput(OutputTarget target) {
        this.target = target;
    }

    /** Returns the action for an output whose local files only their owner can read. */
    public static CheckpointOutput of(JobOutput output) {
        return new CheckpointOutput(output.target(OutputFiles.ofTheOwner()));
    }

    @Override
    public WrittenPart run(Records<Object> rows, TaskContext context) throws Exception {
        String name = WrittenPart.fileName(context.partition());
        AttemptOutput attempt = target.open(context);
        try {
            long records;
            CountedStream out = new CountedStream(attempt.create(name));
            try (out) {
                records = write(rows, out, context);
            }
            context.counters().addWritten(records, out.bytes());
            context.requireCommit();
            return new WrittenPart(context.partition(), name, records, out.bytes(), attempt.publish(name));
        } catch (Throwable e) {
            attempt.remove(e);
            throw e;
        }
    }

    /** Writes the rows and returns their number. */
    private static long write(Records<Object> rows, CountedStream out, TaskContext context) throws Exception {
        RowChunkEncoder encoder = new RowChunkEncoder(context.codecs().forFiles());
        long[] count = {0};
        out.write(
                ByteBuffer.allocate(Long.BYTES)
                        .putLong(CheckpointFormat.start())
                        .array(),
                0,
                Long.BYTES);
        rows.forEachRemaining(passing -> {
            Object row = DetachedRows.detach(passing);
            if (!encoder.takes(row)) {
                write(encoder.finish(), out);
            }
            encoder.add(row);
            if (++count[0] % CHECK_EVERY == 0) {
                context.checkCancelled();
            }
            return true;
        });
        if (!encoder.isEmpty()) {
            write(encoder.finish(), out);
        }
        ByteBuffer end =
                ByteBuffer.allocate(CheckpointFormat.END_BYTES).putInt(0).putLong(count[0]);
        end.putInt(CheckpointFormat.checksum(
                out.bytes(), ByteBuffer.wrap(end.array(), 0, 12), new byte[0], new byte[0], 0));
        out.write(end.array(), 0, CheckpointFormat.END_BYTES);
        return count[0];
    }

    private static void write(RowChunk chunk, CountedStream out) throws IOException {
        byte[] descriptor = chunk.codec().getBytes(StandardCharsets.UTF_8);
        ByteBuffer header = ByteBuffer.allocate(CheckpointFormat.CHUNK_HEADER)
                .putInt(chunk.rows())
                .putInt(chunk.length())
                .putInt(descriptor.length);
        header.putInt(CheckpointFormat.checksum(
                out.bytes(), ByteBuffer.wrap(header.array(), 0, 12), descriptor, chunk.bytes(), chunk.length()));
        out.write(header.array(), 0, CheckpointFormat.CHUNK_HEADER);
        out.write(descriptor, 0, descriptor.length);
        out.write(chunk.bytes(), 0, chunk.length());
    }
}
