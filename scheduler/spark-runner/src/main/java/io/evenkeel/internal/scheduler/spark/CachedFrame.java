package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.id.NodeId;
import io.evenkeel.internal.cache.SerializedBatch;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import java.nio.charset.StandardCharsets;

/**
 * Some rows of a persisted dataset, as Spark caches them: the encoded rows, the name of their codec, and an int each
 * for its length, the number of rows, the partition and the dataset. Immutable.
 *
 * @param chunk the rows, in the frame's own array
 */
record CachedFrame(NodeId dataset, int partition, SerializedBatch chunk) {

    private static final int TAIL_BYTES = 4 * Integer.BYTES;

    static byte[] write(NodeId dataset, int partition, SerializedBatch chunk) {
        byte[] codec = chunk.codec().getBytes(StandardCharsets.UTF_8);
        ByteWriter out = new ByteWriter(chunk.length() + codec.length + TAIL_BYTES);
        out.writeBytes(chunk.bytes(), 0, chunk.length());
        out.writeBytes(codec, 0, codec.length);
        out.writeInt(codec.length);
        out.writeInt(chunk.rows());
        out.writeInt(partition);
        out.writeInt(dataset.value());
        return out.toByteArray();
    }

    static CachedFrame read(byte[] frame) {
        ByteReader tail = new ByteReader();
        tail.reset(frame, frame.length - TAIL_BYTES, TAIL_BYTES);
        int codec = tail.readInt();
        int rows = tail.readInt();
        int partition = tail.readInt();
        NodeId dataset = new NodeId(tail.readInt());
        int length = frame.length - TAIL_BYTES - codec;
        return new CachedFrame(
                dataset,
                partition,
                new SerializedBatch(new String(frame, length, codec, StandardCharsets.UTF_8), rows, frame, length));
    }
}
