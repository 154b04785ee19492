package io.evenkeel.internal.format.compression;

import java.io.IOException;
import java.io.InputStream;

/** A stream that is read into arrays. It reads a single byte as an array of one. Confined to one thread. */
public abstract class BulkInputStream extends InputStream {

    /** For subclasses. */
    protected BulkInputStream() {}

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public abstract int read(byte[] target, int offset, int length) throws IOException;
}
