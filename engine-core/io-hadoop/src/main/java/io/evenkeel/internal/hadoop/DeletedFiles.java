package io.evenkeel.internal.hadoop;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.hadoop.fs.BulkDelete;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.PathIOException;

/** The removal of files with the directories that are empty then. Stateless. */
final class DeletedFiles {

    private DeletedFiles() {}

    /**
     * Removes files, those that are there.
     *
     * @param top directories below it go if they are empty
     */
    static void delete(FileSystem system, Path top, List<Path> files) throws IOException {
        if (deleteInPages(system, top, files)) {
            return;
        }
        TreeSet<Path> directories =
                new TreeSet<>(Comparator.comparing(Path::depth).reversed().thenComparing(Comparator.naturalOrder()));
        for (Path file : files) {
            boolean unused = system.delete(file, false); // or not there
            for (Path above = file.getParent();
                    above != null && above.depth() > top.depth();
                    above = above.getParent()) {
                directories.add(above);
            }
        }
        for (Path directory : directories) {
            if (system.exists(directory) && system.listStatus(directory).length == 0) {
                boolean unused = system.delete(directory, false); // or somebody was faster
            }
        }
    }

    /** False if the store can't do that. */
    private static boolean deleteInPages(FileSystem system, Path top, List<Path> files) throws IOException {
        try (BulkDelete bulk = system.createBulkDelete(top)) {
            int page = bulk.pageSize();
            if (page > 1) {
                // S3: many in a request, and a directory is there only as long as something is in it.
                for (int from = 0; from < files.size(); from += page) {
                    require(bulk.bulkDelete(files.subList(from, Math.min(files.size(), from + page))));
                }
            }
            return page > 1;
        } catch (NoSuchMethodError e) {
            return false; // a cluster's Hadoop before 3.4.1
        }
    }

    private static void require(List<Map.Entry<Path, String>> failures) throws IOException {
        if (!failures.isEmpty()) {
            throw new PathIOException(
                    failures.get(0).getKey().toString(), failures.get(0).getValue());
        }
    }
}
