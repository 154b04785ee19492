package io.evenkeel.internal.storage;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and removes the directories of processes that died. One is removed only when its process can't be seen running
 * <em>and</em> no process holds the lock on its owner file: the lock also covers processes of other containers.
 */
final class StaleDirectories {

    /** A directory without an owner file may still be being created. */
    private static final Duration GRACE = Duration.ofHours(1);

    private StaleDirectories() {}

    /** Removes the stale directories of a root. Those that can't be checked or removed stay. */
    static void removeUnder(Path root) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, "evenkeel-*")) {
            for (Path entry : entries) {
                Optional<DirectoryName> name = DirectoryName.parse(String.valueOf(entry.getFileName()));
                if (name.isPresent()
                        && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !name.get().ownerIsSeen()) {
                    removeStale(entry);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static void removeStale(Path directory) throws IOException {
        if (Files.exists(directory.resolve(OwnerFile.NAME))) {
            Optional<OwnerFile> owner = OwnerFile.takeOver(directory);
            if (owner.isPresent()) {
                remove(directory);
                owner.get().close();
            }
        } else if (olderThanGrace(directory)) {
            remove(directory);
        }
    }

    private static void remove(Path directory) {
        log().info("Removing the stale directory {} of a terminated process", directory);
        OwnedDirectory.deleteLogged(directory);
    }

    private static boolean olderThanGrace(Path directory) {
        try {
            return Files.getLastModifiedTime(directory)
                    .toInstant()
                    .isBefore(Instant.now().minus(GRACE));
        } catch (IOException e) {
            log().debug("Cannot determine how old {} is", directory, e);
            return false;
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(StaleDirectories.class);
    }
}
