package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;

/** Where an output may go. */
final class OutputPlace {

    private OutputPlace() {}

    /** The absolute path; of a directory that exists, or a link to one, the real path. */
    static Path resolve(String text) {
        if (text.isBlank()) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "an output needs a path, not an empty string");
        }
        try {
            Path path = text.startsWith("file:/") ? Path.of(URI.create(text.replace(" ", "%20"))) : Path.of(text);
            Path absolute = path.toAbsolutePath().normalize();
            return Files.isDirectory(absolute) ? absolute.toRealPath() : requireNoFile(absolute);
        } catch (InvalidPathException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + text + "' is not a valid path: " + e.getReason(), e);
        } catch (IllegalArgumentException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "'" + text + "' is not a valid path: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE, text + " can't be written: " + FileFailures.reason(e), e);
        }
    }

    private static Path requireNoFile(Path path) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    path + " exists and is not a directory; outputs are directories, choose another path");
        }
        return path;
    }

    /** Refuses to replace what the job reads, and directories in which somebody lives. */
    static void requireReplaceable(Path output, Collection<Path> inputs) {
        for (Path input : inputs) {
            if (real(input).startsWith(output)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the output directory " + output + " contains the input " + input
                                + ", so it can't be overwritten; choose another");
            }
        }
        if (real(Path.of("")).startsWith(output)
                || real(Path.of(System.getProperty("user.home"))).startsWith(output)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the output directory " + output
                            + " contains the working or home directory, so it is not overwritten; choose another");
        }
        requireNoMountBelow(output);
    }

    /** Refuses a directory with another file system in it, which can't be moved. */
    private static void requireNoMountBelow(Path output) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(output, Files::isDirectory)) {
            for (Path entry : entries) {
                if (!Files.isSymbolicLink(entry) && !Files.getFileStore(entry).equals(Files.getFileStore(output))) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            "the output directory " + output
                                    + " can't be overwritten: another file system is mounted at " + entry);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            throw new EngineException(
                    ErrorCode.OUTPUT_NOT_WRITABLE, output + " can't be overwritten: it can't be listed: " + e, e);
        }
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            return path.toAbsolutePath().normalize();
        }
    }
}
