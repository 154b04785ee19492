package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.hadoop.fs.FSDataInputStream;

/** A file that is read through a seekable stream; a read from the current position needs no new request. */
record StreamedFile(FileStatus file, FSDataInputStream stream) implements RangedFile {

    @Override
    public int read(long position, byte[] target, int offset, int length) throws IOException {
        return Failures.translated(file.path(), () -> {
            if (stream.getPos() != position) {
                stream.seek(position);
            }
            return stream.read(target, offset, length);
        });
    }

    @Override
    public long size() {
        return file.size();
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }

    /** Returns the result of an asynchronous Hadoop call, or throws its original exception. */
    static <T> T await(CompletableFuture<T> result) throws IOException {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IOException(String.valueOf(e.getCause()), e.getCause());
        }
    }
}
