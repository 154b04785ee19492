package io.evenkeel.internal.skew.spark;

import io.evenkeel.internal.shuffle.sketch.KeyEntry;
import io.evenkeel.internal.shuffle.sketch.KeySample;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * One task's counts of its shuffle keys. It is sent as bytes through Spark's RPC messages, which cannot use classes of
 * this jar. Immutable.
 *
 * @param rows the number of rows that the task shuffled
 * @param looked a sketch whose records are the sampled rows; a record's bytes are the number of rows that it represents
 */
record KeyCounts(long rows, KeySketch looked) {

    /** The most keys that a task reports; more would add no information for the driver. */
    private static final int MOST_KEYS = 32;

    byte[] toBytes() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        KeySketch sketch = atMost(looked, MOST_KEYS);
        out.writeLong(rows);
        out.writeLong(sketch.records());
        out.writeLong(sketch.bytes());
        out.writeLong(sketch.untrackedRecords());
        out.writeLong(sketch.untrackedBytes());
        out.writeInt(sketch.entries().size());
        for (KeyEntry entry : sketch.entries()) {
            out.writeLong(entry.hash());
            out.writeLong(entry.recordsAtLeast());
            out.writeLong(entry.recordsAtMost());
            out.writeLong(entry.bytesAtLeast());
            out.writeLong(entry.bytesAtMost());
            boolean isNamed = entry.sample() instanceof KeySample.Shortened;
            out.writeBoolean(isNamed);
            if (entry.sample() instanceof KeySample.Shortened sample) {
                out.writeUTF(sample.text());
            }
        }
        return bytes.toByteArray();
    }

    static KeyCounts of(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        long rows = in.readLong();
        long records = in.readLong();
        long size = in.readLong();
        long untrackedRecords = in.readLong();
        long untrackedBytes = in.readLong();
        List<KeyEntry> entries = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            entries.add(new KeyEntry(
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readBoolean() ? new KeySample.Shortened(in.readUTF()) : null));
        }
        return new KeyCounts(rows, new KeySketch(records, size, untrackedRecords, untrackedBytes, entries));
    }

    /** Returns a sketch with at most {@code keys} entries; dropped entries count as untracked. */
    static KeySketch atMost(KeySketch sketch, int keys) {
        if (sketch.entries().size() <= keys) {
            return sketch;
        }
        long records = sketch.untrackedRecords();
        long bytes = sketch.untrackedBytes();
        for (KeyEntry entry : sketch.entries().subList(keys, sketch.entries().size())) {
            records = Math.max(records, entry.recordsAtMost());
            bytes = Math.max(bytes, entry.bytesAtMost());
        }
        return new KeySketch(
                sketch.records(),
                sketch.bytes(),
                records,
                bytes,
                sketch.entries().subList(0, keys));
    }
}
