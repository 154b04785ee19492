package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.ParallelCalls;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Walks directory trees of remote stores, listing the directories of each level in parallel. Stateless. */
final class StoreTrees {

    private StoreTrees() {}

    /**
     * Returns the entries of directories and of their subdirectories. Directories that disappear meanwhile are left
     * out.
     *
     * @param entered selects the subdirectories by name
     */
    static Map<FilePath, List<FileStatus>> list(List<FilePath> directories, Predicate<String> entered)
            throws IOException {
        Map<FilePath, List<FileStatus>> tree = new LinkedHashMap<>();
        for (List<FilePath> level = directories; !level.isEmpty(); ) {
            List<Optional<List<FileStatus>>> listed = ParallelCalls.map(level, StoreTrees::entries);
            List<FilePath> next = new ArrayList<>();
            for (int i = 0; i < level.size(); i++) {
                if (listed.get(i).isPresent()) {
                    tree.put(level.get(i), listed.get(i).get());
                    next.addAll(directories(listed.get(i).get(), entered));
                }
            }
            level = next;
        }
        return tree;
    }

    private static Optional<List<FileStatus>> entries(FilePath directory) throws IOException {
        try {
            return Optional.of(directory.store().list(directory, name -> true));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Returns the directories among the entries that have one of these names. */
    static List<FilePath> directories(Collection<FileStatus> entries, Predicate<String> names) {
        return entries.stream()
                .filter(entry -> entry.isDirectory() && names.test(entry.path().name()))
                .map(FileStatus::path)
                .toList();
    }

    /**
     * Returns the paths that must be deleted to remove these entries: all their files, and a placeholder for each empty
     * directory.
     */
    static List<FilePath> files(List<FileStatus> entries) throws IOException {
        List<FileStatus> all = new ArrayList<>(entries);
        List<FilePath> files = new ArrayList<>();
        list(directories(entries, name -> true), name -> true).forEach((directory, children) -> {
            all.addAll(children);
            if (children.isEmpty()) {
                files.add(placeholder(directory));
            }
        });
        all.stream().filter(entry -> !entry.isDirectory()).forEach(entry -> files.add(entry.path()));
        return files;
    }

    /** Returns a file that never exists. Deleting it removes its directory if that is empty. */
    static FilePath placeholder(FilePath directory) {
        return directory.resolve("_placeholder");
    }

    /** Returns the directories that a path is a partition of, innermost first. */
    static List<StorePath> tablesAbove(StorePath path) {
        List<StorePath> tables = new ArrayList<>();
        StorePath directory = path;
        while (PathColumn.of(directory.name()).isPresent()) {
            directory = (StorePath) directory.parent().orElseThrow();
            tables.add(directory);
        }
        return tables;
    }
}
