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
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** Resolves and validates output paths. */
final class OutputPlace {

    private OutputPlace() {}

    /** Returns the absolute path; the real path for an existing directory or a link to one. */
    static Path resolve(String text) {
        if (text.isBlank()) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, "an output needs a path, not an empty string");
        }
        try {
            Path path = text.startsWith("file:/") ? Path.of(URI.create(text.replace(" ", "%20"))) : Path.of(text);
            Path absolute = withoutDots(path.toAbsolutePath());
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

    /** Removes {@code .} and {@code ..} as the file system does: the parent of a link is that of its target. */
    private static Path withoutDots(Path absolute) throws IOException {
        Path resolved = Objects.requireNonNull(absolute.getRoot());
        for (Path name : absolute) {
            boolean leavesLink = name.toString().equals("..") && Files.isSymbolicLink(resolved);
            resolved = (leavesLink ? resolved.toRealPath() : resolved)
                    .resolve(name)
                    .normalize();
        }
        return resolved;
    }

    private static Path requireNoFile(Path path) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw new EngineException(
                    ErrorCode.OUTPUT_EXISTS,
                    path + " exists and is not a directory; outputs are directories, choose another path");
        }
        return path;
    }

    /** Rejects replacing the job's input, or a directory that contains the working or home directory. */
    static void requireReplaceable(Path output, Collection<Path> inputs) {
        if (real(Path.of("")).startsWith(output)
                || real(Path.of(System.getProperty("user.home"))).startsWith(output)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the output directory " + output
                            + " contains the working or home directory, so it is not overwritten; choose another");
        }
        requireNoMountBelow(output);
        requireNoInput(output, inputs);
    }

    static EngineException containsInput(Object output, Object input) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                "the output directory " + output + " contains the input " + input
                        + ", so it can't be overwritten; choose another");
    }

    /** Compares directories by identity, because bind mounts and the volumes of a container give them several real paths. */
    private static void requireNoInput(Path output, Collection<Path> inputs) {
        Set<Path> seen = new HashSet<>();
        Map<Object, Path> inputsByDirectory = new HashMap<>();
        for (Path input : inputs) {
            for (Path above = real(input); above != null && seen.add(above); above = above.getParent()) {
                directoryKey(above).ifPresent(key -> inputsByDirectory.putIfAbsent(key, input));
            }
        }
        Deque<Path> open = new ArrayDeque<>(inputs.isEmpty() ? List.of() : List.of(output));
        while (!open.isEmpty()) {
            Path entry = open.pop();
            Optional<Object> key = directoryKey(entry);
            if (key.isPresent()) {
                Path input = inputsByDirectory.get(key.get());
                if (input != null) {
                    throw containsInput(output, input);
                }
                addEntries(entry, open);
            }
        }
    }

    /** Returns empty for files, links and paths that are gone. */
    private static Optional<Object> directoryKey(Path path) {
        try {
            BasicFileAttributes attributes =
                    Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return attributes.isDirectory()
                    ? Optional.of(Objects.requireNonNullElse(attributes.fileKey(), path))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void addEntries(Path directory, Deque<Path> open) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            entries.forEach(open::push);
        } catch (IOException | DirectoryIteratorException e) {
            // The job cannot delete what it cannot list.
            LoggerFactory.getLogger(OutputPlace.class).debug("Cannot list {}", directory, e);
        }
    }

    /** Rejects a directory with another file system in it, which can't be moved. */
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
