package io.evenkeel.internal.format.compression;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.RangedFile;
import java.io.IOException;
import java.io.Serializable;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file as it was when the input was listed. Immutable.
 *
 * @param place as a URI, which preserves file names that are invalid in the machine's charset
 * @param size in bytes
 * @param modifiedMicros when it was last changed
 */
public record StoredFile(URI place, long size, long modifiedMicros) implements Serializable {

    public static StoredFile of(FileStatus status) {
        return new StoredFile(status.path().uri(), status.size(), status.modifiedMicros());
    }

    @Override // as ids do: the JDK's own takes 40 ms to start
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredFile that
                && place.equals(that.place)
                && size == that.size
                && modifiedMicros == that.modifiedMicros;
    }

    @Override
    public int hashCode() {
        return 31 * place.hashCode() + Long.hashCode(modifiedMicros);
    }

    public FilePath path() {
        return FilePath.of(place);
    }

    /** Opens the file to read any part of it; the caller closes it. */
    public RangedFile open() throws IOException {
        FilePath path = path();
        return path.store().open(new FileStatus(path, FileStatus.Kind.FILE, size, modifiedMicros));
    }

    /**
     * Compares the file with what it was when the input was listed.
     *
     * @throws EngineException with {@link ErrorCode#INPUT_UNREADABLE} if it changed or is gone
     */
    public void requireUnchanged() {
        FilePath path = path();
        Optional<FileStatus> now;
        try {
            now = path.store().look(path);
        } catch (IOException e) {
            throw gone(path, e);
        }
        if (now.isEmpty()) {
            throw gone(path, null);
        }
        if (now.get().size() != size || now.get().modifiedMicros() != modifiedMicros) {
            throw changed(now.get().size());
        }
    }

    private static EngineException gone(FilePath path, @Nullable IOException cause) {
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                path + " no longer exists: it was listed when the input was defined",
                cause);
    }

    /** Returns the exception for a file that has changed. */
    public EngineException changed(long sizeNow) {
        String what = sizeNow == size ? "was modified" : "changed from " + size + " to " + sizeNow + " bytes";
        return new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                path() + " " + what
                        + " since the input was listed; define the input again when no process is writing to it");
    }
}
