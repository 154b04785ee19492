package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.NewFile;
import io.evenkeel.internal.storage.store.PendingFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.MultipartUploader;
import org.apache.hadoop.fs.PartHandle;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.UploadHandle;
import org.jspecify.annotations.Nullable;

/**
 * A new file whose parts are uploaded while it is written; one request completes the upload and makes the file visible.
 * This is how Hadoop's own committers for S3 publish files. One part is in flight while the next is filled. Confined to
 * one thread.
 */
final class UploadedFile extends NewFile {

    private static final int FIRST_BYTES = 1 << 16;
    private static final int MIN_PART_BYTES = 16 << 20;
    private static final int PARTS_PER_SIZE = 1000;
    private static final int MAX_DOUBLINGS = 6;

    private final FileSystem system;
    private final MultipartUploader uploader;
    private final FilePath place;
    private final Path path;
    private final UploadHandle upload;
    private final List<PartHandle> parts = new ArrayList<>();
    private @Nullable CompletableFuture<PartHandle> underWay;
    private byte[] part = new byte[FIRST_BYTES];
    private int partBytes = partBytes(1);
    private int filled;
    private long bytes;
    private boolean isClosed;

    UploadedFile(FileSystem system, FilePath place) throws IOException {
        this.system = system;
        this.place = place;
        this.path = FileSystems.path(system, place.uri());
        this.uploader = Uploads.uploader(system, path);
        this.upload = Failures.translated(place, () -> StreamedFile.await(uploader.startUpload(path)));
    }

    /**
     * Returns the size of a part, numbered from 1. S3 accepts 10,000 parts, of at least 5 MB except for the last. They
     * grow from 16 MB to 1 GB, so that ordinary files need little memory and the largest has almost 5 TB.
     */
    static int partBytes(int number) {
        return MIN_PART_BYTES << Math.min(MAX_DOUBLINGS, (number - 1) / PARTS_PER_SIZE);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int written = 0; written < length; ) {
            if (filled == partBytes) {
                send(false);
            }
            int step = Math.min(length - written, partBytes - filled);
            if (filled + step > part.length) {
                part = Arrays.copyOf(part, Math.min(partBytes, Math.max(filled + step, 2 * part.length)));
            }
            System.arraycopy(source, offset + written, part, filled, step);
            filled += step;
            written += step;
        }
        bytes += length;
    }

    private void send(boolean isLast) throws IOException {
        awaitPart();
        byte[] sent = part;
        int length = filled;
        int number = parts.size() + 1;
        underWay = Failures.translated(
                place, () -> putPart(number, isLast, new ByteArrayInputStream(sent, 0, length), length));
        partBytes = partBytes(number + 1);
        part = new byte[isLast ? 0 : partBytes];
        filled = 0;
    }

    private CompletableFuture<PartHandle> putPart(int number, boolean isLast, InputStream content, long length)
            throws IOException {
        try {
            return uploader.putPart(upload, number, isLast, path, content, length);
        } catch (NoSuchMethodError e) {
            return putPartOfOldHadoop(number, content, length);
        }
    }

    /** A cluster's Hadoop before 3.4.2 has no parameter that marks the last part. */
    private CompletableFuture<PartHandle> putPartOfOldHadoop(int number, InputStream content, long length)
            throws IOException {
        try {
            Object sent = MultipartUploader.class
                    .getMethod("putPart", UploadHandle.class, int.class, Path.class, InputStream.class, long.class)
                    .invoke(uploader, upload, number, path, content, length);
            return ((CompletableFuture<?>) sent).thenApply(PartHandle.class::cast);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof IOException known
                    ? known
                    : new IOException("part " + number + " of " + place + " can't be uploaded", e);
        }
    }

    private void awaitPart() throws IOException {
        CompletableFuture<PartHandle> sent = underWay;
        underWay = null;
        if (sent != null) {
            parts.add(Failures.translated(place, () -> StreamedFile.await(sent)));
        }
    }

    @Override
    public void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            send(true);
            awaitPart();
        }
    }

    @Override
    public PendingFile pending() {
        return new PendingFile(place.uri(), bytes, Uploads.ticket(upload.toByteArray(), parts));
    }

    @Override
    public void discard() throws IOException {
        isClosed = true;
        Failures.translated(place, () -> {
            Uploads.abort(system, pending());
            return true;
        });
    }
}
