package io.evenkeel.internal.shuffle;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.storage.BlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The file groups of one executor. A group is a set of data files, one per reducer of a shuffle, to which that
 * shuffle's map tasks append in turn. A task leases a group exclusively, so there is one group per concurrent writer
 * (task slot), regardless of the number of tasks. The files are deleted with their last output.
 *
 * <p>Thread-safe: one lock; files are deleted outside of it.
 */
public final class FileGroups {

    private final LocalDirectories directories;
    private final BlockFiles files;

    @GuardedBy("this")
    private final Map<ShuffleId, List<FileGroup>> idle = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, FileGroup> byOutput = new HashMap<>();

    @GuardedBy("this")
    private int next;

    public FileGroups(LocalDirectories directories, BlockFiles files) {
        this.directories = directories;
        this.files = files;
    }

    /** Returns an exclusive lease on a group. The task ends it with {@link Lease#commit} or {@link Lease#abort}. */
    public Lease lease(ShuffleSpec spec) throws IOException {
        int number;
        synchronized (this) {
            List<FileGroup> free = idle.getOrDefault(spec.shuffle(), List.of());
            while (!free.isEmpty()) {
                FileGroup group = free.remove(free.size() - 1);
                if (group.isThere()) {
                    group.leased = true;
                    return new Lease(group);
                }
            }
            number = next++;
        }
        String stem = "shuffle-" + spec.shuffle().value() + "-group-" + number;
        Path directory = Objects.requireNonNull(directories.fileFor(stem).getParent(), "files must be in a directory");
        return new Lease(new FileGroup(spec, new FileFamily(directory, stem)));
    }

    /**
     * Unregisters a committed output whose index was deleted. Removing a group's last output deletes its files.
     *
     * @return false if no group has it
     * @throws IOException if a file could not be deleted
     */
    public boolean forget(String indexFile) throws IOException {
        Optional<FileGroup> emptied;
        synchronized (this) {
            FileGroup group = byOutput.remove(indexFile);
            if (group == null) {
                return false;
            }
            group.outputs--;
            emptied = takeOutIfEmpty(group);
        }
        if (emptied.isPresent()) {
            delete(emptied.get());
        }
        return true;
    }

    /** Returns the number of groups that hold outputs or are idle. */
    public synchronized int size() {
        List<FileGroup> all = new ArrayList<>(byOutput.values());
        idle.values().forEach(all::addAll);
        return Math.toIntExact(all.stream().distinct().count());
    }

    private Optional<FileGroup> giveBack(FileGroup group, boolean isClean) {
        synchronized (this) {
            group.leased = false;
            if (isClean) {
                idle.computeIfAbsent(group.spec.shuffle(), shuffle -> new ArrayList<>())
                        .add(group);
            }
            return takeOutIfEmpty(group);
        }
    }

    @GuardedBy("this")
    private Optional<FileGroup> takeOutIfEmpty(FileGroup group) {
        if (group.outputs > 0 || group.leased) {
            return Optional.empty();
        }
        List<FileGroup> free = idle.get(group.spec.shuffle());
        if (free != null) {
            free.remove(group);
            if (free.isEmpty()) {
                idle.remove(group.spec.shuffle());
            }
        }
        return Optional.of(group);
    }

    private void delete(FileGroup group) throws IOException {
        @Nullable IOException problem = null;
        for (int reducer = 0; reducer < group.lengths.length; reducer++) {
            if (group.lengths[reducer] > 0) {
                try {
                    files.delete(group.family.file(reducer));
                } catch (IOException e) {
                    if (problem == null) {
                        problem = e;
                    } else {
                        problem.addSuppressed(e);
                    }
                }
            }
        }
        if (problem != null) {
            throw problem;
        }
    }

    /** One file per reducer. Guarded by the lock, except for the lengths, which belong to the leasing task. */
    private static final class FileGroup {

        private final ShuffleSpec spec;
        private final FileFamily family;
        private final long[] lengths;
        private boolean leased = true;
        private int outputs;

        FileGroup(ShuffleSpec spec, FileFamily family) {
            this.spec = spec;
            this.family = family;
            this.lengths = new long[spec.reducers()];
        }

        /** Returns whether its files still exist; checks only one of them. */
        boolean isThere() {
            for (int reducer = 0; reducer < lengths.length; reducer++) {
                if (lengths[reducer] > 0) {
                    return Files.exists(family.file(reducer));
                }
            }
            return Files.exists(family.directory());
        }
    }

    /** One task's exclusive use of a group. Confined to the task's thread; can be ended only once. */
    public final class Lease {

        private final FileGroup group;
        private boolean ended;

        private Lease(FileGroup group) {
            this.group = group;
        }

        public FileFamily family() {
            return group.family;
        }

        /** Returns the committed length of a reducer's file in bytes; 0 if there is no file yet. */
        public long length(int reducer) {
            return group.lengths[reducer];
        }

        /**
         * Releases the group with a committed output in it.
         *
         * @param indexFile the output's index
         * @param lengths the new length of each reducer's file
         */
        public void commit(String indexFile, long[] lengths) {
            end();
            System.arraycopy(lengths, 0, group.lengths, 0, group.lengths.length);
            synchronized (FileGroups.this) {
                group.outputs++;
                byOutput.put(indexFile, group);
            }
            giveBack(group, true);
        }

        /**
         * Releases the group without an output.
         *
         * @param isClean whether the files have the same lengths as when leased; a group with leftover bytes after its
         *     outputs is not appended to again
         * @throws IOException if the group has no outputs and one of its files could not be deleted
         */
        public void abort(boolean isClean) throws IOException {
            end();
            Optional<FileGroup> emptied = giveBack(group, isClean);
            if (emptied.isPresent()) {
                delete(emptied.get());
            }
        }

        private void end() {
            if (ended) {
                throw new IllegalStateException("the lease of " + group.family.stem() + " has ended");
            }
            ended = true;
        }
    }
}
