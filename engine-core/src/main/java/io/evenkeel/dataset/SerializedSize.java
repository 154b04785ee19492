package io.evenkeel.dataset;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;

/** Measures the size of a value under Java serialization, discarding the bytes. Confined to one thread. */
final class SerializedSize extends OutputStream {

    private long bytes;

    private SerializedSize() {}

    /** Returns the serialized size in bytes. Propagates any exception from serialization. */
    static long of(Object value) throws IOException {
        SerializedSize size = new SerializedSize();
        try (ObjectOutputStream out = new ObjectOutputStream(size)) {
            out.writeObject(value);
        }
        return size.bytes;
    }

    @Override
    public void write(int one) {
        bytes++;
    }

    @Override
    public void write(byte[] some, int offset, int length) {
        bytes += length;
    }
}
