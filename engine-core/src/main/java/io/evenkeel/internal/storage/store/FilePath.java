package io.evenkeel.internal.storage.store;

import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The path of a file or directory, on the local disk, or in another store. Immutable; paths are ordered by their names.
 */
public sealed interface FilePath extends Comparable<FilePath> permits LocalPath, StorePath {

    /** Matches the path of a remote store. */
    Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:/.*", Pattern.DOTALL);

    /**
     * Parses a user's path: a path of this machine, {@code file:/…}, or one with the scheme of another store, such as
     * {@code s3a://bucket/directory}.
     *
     * @throws IllegalArgumentException with the reason if it is invalid
     */
    static FilePath of(String text) {
        try {
            if (text.startsWith("file:/")) {
                return new LocalPath(Path.of(URI.create(text.replace(" ", "%20"))));
            }
            return isOfAnotherStore(text) ? StorePath.parse(text) : new LocalPath(Path.of(text));
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(e.getReason(), e);
        }
    }

    /** Returns whether a user's path refers to a remote store. */
    static boolean isOfAnotherStore(String text) {
        return !text.startsWith("file:/") && SCHEME.matcher(text).matches();
    }

    /** Returns the path for a result of {@link #uri}. */
    static FilePath of(URI uri) {
        return "file".equals(uri.getScheme()) ? new LocalPath(Path.of(uri)) : new StorePath(uri);
    }

    /** Returns the whole path, preserving names that are invalid in the machine's charset. */
    URI uri();

    /** Returns the last name; empty at the root of a store. */
    String name();

    /** Returns the parent directory, if the path has one. */
    Optional<FilePath> parent();

    /** Returns a path below this directory. */
    FilePath resolve(String below);

    /** Returns its store. */
    FileStore store();
}
