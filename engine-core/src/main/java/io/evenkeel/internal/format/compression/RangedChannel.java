package io.evenkeel.internal.format.compression;

import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** A stored file as a channel for the archive library. Confined to one thread; closes the file. */
final class RangedChannel implements SeekableByteChannel {

    private final RangedFile file;
    private final long size;
    private long position;
    private boolean open = true;

    RangedChannel(RangedFile file, long size) {
        this.file = file;
        this.size = size;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int wanted = (int) Math.min(target.remaining(), size - position);
        if (wanted <= 0) {
            return target.hasRemaining() ? -1 : 0;
        }
        int read;
        if (target.hasArray()) {
            read = file.read(position, target.array(), target.arrayOffset() + target.position(), wanted);
            target.position(target.position() + Math.max(0, read));
        } else {
            byte[] bytes = new byte[wanted];
            read = file.read(position, bytes, 0, wanted);
            target.put(bytes, 0, Math.max(0, read));
        }
        position += Math.max(0, read);
        return read;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long newPosition) {
        position = newPosition;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long newSize) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() throws IOException {
        open = false;
        file.close();
    }
}
