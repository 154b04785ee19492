package io.evenkeel.internal.launcher;

import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads a path as it is written on the command line, also one that Spark's users write as a URI. */
final class LocalPath {

    private static final Pattern ELSEWHERE = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+://.*");

    private LocalPath() {}

    /**
     * Returns the path of {@code dir/name}, {@code file:///dir/name} or {@code local:/dir/name}.
     *
     * @throws LaunchException if it is invalid or remote
     */
    static Path of(String text) {
        try {
            if (text.startsWith("file:")) {
                return Path.of(URI.create(text));
            }
            if (text.startsWith("local:")) {
                return Path.of(URI.create("file:" + text.substring("local:".length())));
            }
            if (ELSEWHERE.matcher(text).matches()) {
                throw new LaunchException(
                        ExitCode.PROGRAM_NOT_FOUND, text + " is not on this machine: copy it here, and name its path");
            }
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new LaunchException(ExitCode.PROGRAM_NOT_FOUND, "not a path: '" + text + "'", e);
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
            throw new LaunchException(
                    ExitCode.PROGRAM_NOT_FOUND, "not the address of a file: '" + text + "': " + e.getMessage(), e);
        }
    }
}
