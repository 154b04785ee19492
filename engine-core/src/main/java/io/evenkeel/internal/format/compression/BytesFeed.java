package io.evenkeel.internal.format.compression;

/** Bytes that are in memory. Confined to one thread; nothing needs to be closed. */
public final class BytesFeed implements ByteFeed {

    private final byte[] bytes;
    private int next;

    public BytesFeed(byte[] bytes) {
        this.bytes = bytes;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        int given = Math.min(length, bytes.length - next);
        if (given == 0) {
            return -1;
        }
        System.arraycopy(bytes, next, target, offset, given);
        next += given;
        return given;
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
