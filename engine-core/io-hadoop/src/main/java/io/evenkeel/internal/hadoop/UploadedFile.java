package io.evenkeel.internal.hadoop;

import io.evenkeel.internal.store.FilePath;
import io.evenkeel.internal.store.NewFile;
import io.evenkeel.internal.store.PendingFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.fs.BBPartHandle;
import org.apache.hadoop.fs.BBUploadHandle;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.MultipartUploader;
import org.apache.hadoop.fs.PartHandle;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.UploadHandle;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A new file whose parts are uploaded while it is written; completing the upload, which is one request, shows it. This is how
 * Hadoop's own committers for S3 publish files. One part is under way while the next is filled. Confined to one thread.
 */
final class UploadedFile extends NewFile {

    /** S3 takes 10,000 parts, and none under 5 MB but the last. */
    private static final int PART_BYTES = 16 << 20;

    private static final int FIRST_BYTES = 1 << 16;
    private static final String PREFIX = "upload.";

    private final MultipartUploader uploader;
    private final FilePath place;
    private final Path path;
    private final UploadHandle upload;
    private final List<PartHandle> parts = new ArrayList<>();
    private @Nullable CompletableFuture<PartHandle> underWay;
    private byte[] part = new byte[FIRST_BYTES];
    private int filled;
    private long bytes;
    private boolean isClosed;

    UploadedFile(FileSystem system, FilePath place) throws IOException {
        this.place = place;
        this.path = FileSystems.path(place.uri());
        this.uploader = uploader(system, path);
        this.upload = Failures.translated(place, () -> StreamedFile.await(uploader.startUpload(path)));
    }

    private static MultipartUploader uploader(FileSystem system, Path path) throws IOException {
        return system.createMultipartUploader(path).build();
    }

    /** HDFS can do it too, by files that it joins; a rename is simpler there. */
    static boolean isPossible(FileSystem system) {
        return system.getUri().getScheme().equals("s3a");
    }

    static boolean isOne(PendingFile file) {
        return file.ticket().startsWith(PREFIX);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) throws IOException {
        for (int written = 0; written < length; ) {
            if (filled == PART_BYTES) {
                send(false);
            }
            int step = Math.min(length - written, PART_BYTES - filled);
            if (filled + step > part.length) {
                part = Arrays.copyOf(part, Math.min(PART_BYTES, Math.max(filled + step, 2 * part.length)));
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
        part = isLast ? new byte[0] : new byte[PART_BYTES];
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

    /** A cluster's Hadoop before 3.4.2 is not told which part is the last. */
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
        StringBuilder ticket = new StringBuilder(PREFIX).append(encoded(upload.toByteArray()));
        parts.forEach(sent -> ticket.append('.').append(encoded(sent.toByteArray())));
        return new PendingFile(place.uri(), bytes, ticket.toString());
    }

    private static String encoded(byte[] handle) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(handle);
    }

    @Override
    public void discard() throws IOException {
        isClosed = true;
        Failures.translated(place, () -> {
            StreamedFile.await(uploader.abort(upload, path));
            return true;
        });
    }

    /** Completes uploads side by side. */
    static void publish(FileSystem system, Collection<PendingFile> files) throws IOException {
        List<Completion> completions = new ArrayList<>();
        for (PendingFile file : files) {
            completions.add(new Completion(file, complete(system, file)));
        }
        for (Completion completion : completions) {
            Failures.translated(FilePath.of(completion.file().place()), () -> completion.await(system));
        }
    }

    /** An upload that is being completed. */
    private record Completion(PendingFile file, CompletableFuture<?> result) {

        /** One that is gone was completed before if its file is there. */
        boolean await(FileSystem system) throws IOException {
            try {
                StreamedFile.await(result);
            } catch (IOException e) {
                if (!isThere(system, file)) {
                    throw e;
                }
            }
            return true;
        }
    }

    private static CompletableFuture<?> complete(FileSystem system, PendingFile file) throws IOException {
        Path path = FileSystems.path(file.place());
        List<ByteBuffer> handles = Arrays.stream(
                        file.ticket().substring(PREFIX.length()).split("\\."))
                .map(text -> ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)))
                .toList();
        Map<Integer, PartHandle> parts = new HashMap<>();
        for (int i = 1; i < handles.size(); i++) {
            parts.put(i, BBPartHandle.from(handles.get(i)));
        }
        return uploader(system, path).complete(BBUploadHandle.from(handles.get(0)), path, parts);
    }

    private static boolean isThere(FileSystem system, PendingFile file) {
        try {
            return system.getFileStatus(FileSystems.path(file.place())).getLen() == file.bytes();
        } catch (IOException e) {
            return false;
        }
    }

    /** Ends the uploads below a directory that nobody will complete. Not every account may ask for them. */
    static void abandonAll(FileSystem system, FilePath output) throws IOException {
        Path path = FileSystems.path(output.uri());
        try {
            Failures.translated(
                    output, () -> StreamedFile.await(uploader(system, path).abortUploadsUnderPath(path)));
        } catch (AccessDeniedException e) {
            LoggerFactory.getLogger(UploadedFile.class)
                    .info("uploads that jobs have left below {} can't be listed: {}", output, e.getMessage());
        }
    }
}
