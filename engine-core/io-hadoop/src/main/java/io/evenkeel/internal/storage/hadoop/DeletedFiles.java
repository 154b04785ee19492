package io.evenkeel.internal.storage.hadoop;

import io.evenkeel.internal.storage.store.ParallelCalls;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.hadoop.fs.BulkDelete;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIOException;
import org.apache.hadoop.fs.RemoteIterator;

/** Deletes files and the directories that become empty. Others may delete or create files at the same time. Stateless. */
final class DeletedFiles {

    private DeletedFiles() {}

    /**
     * Deletes those of the files that exist.
     *
     * @param top directories below it are deleted if they are empty
     */
    static void delete(FileSystem system, Path top, List<Path> files) throws IOException {
        if (!deleteInPages(system, top, files)) {
            ParallelCalls.forEach(files, file -> {
                // False means that it does not exist, but some file systems also report failures in this way.
                if (!system.delete(file, false) && system.exists(file)) {
                    throw new PathIOException(file.toString(), "cannot be deleted");
                }
            });
        }
        Map<Integer, Set<Path>> levels = new TreeMap<>(Comparator.reverseOrder());
        for (Path file : files) {
            for (Path above = file.getParent();
                    above != null && above.depth() > top.depth();
                    above = above.getParent()) {
                levels.computeIfAbsent(above.depth(), depth -> new HashSet<>()).add(above);
            }
        }
        for (Set<Path> level : levels.values()) {
            ParallelCalls.forEach(level, directory -> deleteIfEmpty(system, directory));
        }
    }

    /** S3 needs this too: Hadoop's writers leave marker objects for directories. */
    private static void deleteIfEmpty(FileSystem system, Path directory) throws IOException {
        if (isEmpty(system, directory)) {
            try {
                boolean unused = system.delete(directory, false); // false if another process was faster
            } catch (IOException e) {
                if (isEmpty(system, directory)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isEmpty(FileSystem system, Path directory) throws IOException {
        try {
            RemoteIterator<FileStatus> entries = system.listStatusIterator(directory);
            return !entries.hasNext() || isMarkerOf(directory, entries.next());
        } catch (FileNotFoundException e) {
            return false;
        }
    }

    /** Some servers with the protocol of S3 list an empty directory as an empty file of the same name. */
    static boolean isMarkerOf(Path directory, FileStatus entry) {
        return entry.isFile()
                && entry.getLen() == 0
                && entry.getPath().toUri().getPath().equals(directory.toUri().getPath());
    }

    /** Returns false if the store has no bulk delete. */
    private static boolean deleteInPages(FileSystem system, Path top, List<Path> files) throws IOException {
        try (BulkDelete bulk = system.createBulkDelete(top)) {
            int page = bulk.pageSize();
            if (page > 1) {
                for (int from = 0; from < files.size(); from += page) {
                    require(bulk.bulkDelete(files.subList(from, Math.min(files.size(), from + page))));
                }
            }
            return page > 1;
        } catch (NoSuchMethodError e) {
            return false; // a cluster's Hadoop before 3.4.1
        }
    }

    /** Hadoop reports these failures only as strings. */
    private static void require(List<Map.Entry<Path, String>> failures) throws IOException {
        if (!failures.isEmpty()) {
            String path = failures.get(0).getKey().toString();
            String reason = failures.get(0).getValue();
            throw reason.contains("AccessDenied")
                    ? new AccessDeniedException(path, null, reason)
                    : new PathIOException(path, reason);
        }
    }
}
