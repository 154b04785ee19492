package io.evenkeel.internal.format.compression;

import java.io.IOException;

/** An input stream over a feed, for libraries. Confined to the task's thread; closes the feed. */
public final class FeedStream extends BulkInputStream {

    private final ByteFeed bytes;

    public FeedStream(ByteFeed bytes) {
        this.bytes = bytes;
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
