package io.evenkeel.internal.format.compression;

import java.io.IOException;
import java.io.InputStream;

/** An input stream over a feed, for libraries. Confined to the task's thread; closes the feed. */
public final class FeedStream extends InputStream {

    private final ByteFeed bytes;

    public FeedStream(ByteFeed bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : bytes.read(target, offset, length);
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
