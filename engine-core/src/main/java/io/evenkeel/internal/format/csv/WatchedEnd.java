package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.compression.ByteFeed;
import java.io.IOException;
import java.util.function.Consumer;

/** A text whose last bytes are examined when they are reached. Confined to the task's thread. */
final class WatchedEnd implements ByteFeed {

    private final ByteFeed bytes;
    private final Consumer<byte[]> look;

    /** A ring buffer of the last bytes read; the latest is before {@code next}, and the oldest starts there. */
    private final byte[] last;

    private int next;
    private boolean isFull;
    private boolean isSeen;

    /**
     * Takes ownership of the bytes and closes them.
     *
     * @param lastBytes the maximum number to examine
     * @param look is called once, before the end is reported, and may throw
     */
    WatchedEnd(ByteFeed bytes, int lastBytes, Consumer<byte[]> look) {
        this.bytes = bytes;
        this.look = look;
        this.last = new byte[lastBytes];
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int read = bytes.read(target, offset, length);
        if (read >= 0) {
            remember(target, offset, read);
        } else if (!isSeen) {
            isSeen = true;
            look.accept(inOrder());
        }
        return read;
    }

    private void remember(byte[] source, int offset, int length) {
        int kept = Math.min(length, last.length);
        int from = offset + length - kept;
        int first = Math.min(kept, last.length - next);
        System.arraycopy(source, from, last, next, first);
        System.arraycopy(source, from + first, last, 0, kept - first);
        isFull |= next + kept >= last.length;
        next = (next + kept) % last.length;
    }

    private byte[] inOrder() {
        int older = isFull ? last.length - next : 0;
        byte[] all = new byte[older + next];
        System.arraycopy(last, next, all, 0, older);
        System.arraycopy(last, 0, all, older, next);
        return all;
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
