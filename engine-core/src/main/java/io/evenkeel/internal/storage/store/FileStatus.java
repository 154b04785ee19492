package io.evenkeel.internal.storage.store;

/**
 * The metadata of a path. Immutable.
 *
 * @param size in bytes, of a file
 * @param modifiedMicros when it was last changed; 0 if that is not known
 */
public record FileStatus(FilePath path, Kind kind, long size, long modifiedMicros) {

    /** The type of a directory entry. */
    public enum Kind {
        FILE,
        DIRECTORY,
        /** A device, a pipe, or a link that leads nowhere. */
        OTHER
    }

    public boolean isDirectory() {
        return kind == Kind.DIRECTORY;
    }
}
