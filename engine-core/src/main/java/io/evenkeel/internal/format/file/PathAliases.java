package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.LocalPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Finds the absolute paths from which to search upwards for the table of a directory. Both ends of a symbolic link count: a
 * link may point into a table, and a partition of a table may be a link to another disk. Stateless.
 */
final class PathAliases {

    private PathAliases() {}

    /** Returns the absolute path, followed by the real path if that differs. The path need not exist. */
    static List<FilePath> of(FilePath path) throws IOException {
        if (!(path instanceof LocalPath local)) {
            return List.of(path);
        }
        Path absolute = local.path().toAbsolutePath().normalize();
        Path real = resolve(absolute);
        return real.equals(absolute)
                ? List.of(new LocalPath(absolute))
                : List.of(new LocalPath(absolute), new LocalPath(real));
    }

    private static Path resolve(Path absolute) throws IOException {
        try {
            return absolute.toRealPath();
        } catch (IOException e) {
            // An unfinished commit may have moved the target away. Other failures are reported when the path is listed.
            if (Files.isSymbolicLink(absolute)) {
                return absolute.resolveSibling(Files.readSymbolicLink(absolute)).normalize();
            }
            Path parent = absolute.getParent();
            return parent == null ? absolute : resolve(parent).resolve(parent.relativize(absolute));
        }
    }
}
