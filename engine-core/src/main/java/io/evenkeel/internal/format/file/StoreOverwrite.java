package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.ParallelCalls;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rejects overwrites in a remote store that would delete more than an output. Names cannot show whether an input is in the
 * directory, because a store has many: host aliases, default ports, other protocols and mount tables. So the job looks for its
 * own registration in the directories above each input, by the input's name for them. Stateless.
 */
final class StoreOverwrite {
    private StoreOverwrite() {}

    /**
     * Checks that a directory may be replaced.
     *
     * @param entries what the directory has
     * @param job the id with which the job is registered there
     * @param inputs files or directories, with their mount points resolved
     */
    static void requireReplaceable(StorePath output, List<FileStatus> entries, String job, Collection<FilePath> inputs)
            throws IOException {
        Set<String> names = entries.stream().map(entry -> entry.path().name()).collect(Collectors.toSet());
        if (output.parent().isEmpty() && !names.contains(OutputDirectory.SUCCESS)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the output directory " + output
                            + " is the root of its store and contains files that are not a job's"
                            + " output, so it is not overwritten; choose a directory in it");
        }
        Map<FilePath, FilePath> candidates = candidates(inputs, output, names);
        ParallelCalls.forEach(candidates.keySet(), directory -> {
            if (isSame(directory, output, job)) {
                throw OutputPlace.containsInput(output, String.valueOf(candidates.get(directory)));
            }
        });
    }

    /** Returns the directories that may be the output, each with an input in it. */
    private static Map<FilePath, FilePath> candidates(Collection<FilePath> inputs, StorePath output, Set<String> names)
            throws IOException {
        Map<FilePath, FilePath> candidates = new LinkedHashMap<>();
        for (FilePath input : inputs) {
            for (FilePath alias : PathAliases.of(input)) {
                if (alias.name().equals(output.name())) { // the directory of a table is an input too
                    candidates.putIfAbsent(alias, input);
                }
                FilePath child = alias;
                for (Optional<FilePath> above = child.parent(); above.isPresent(); above = child.parent()) {
                    if (names.contains(child.name())) {
                        candidates.putIfAbsent(above.get(), input);
                    }
                    child = above.get();
                }
            }
        }
        return candidates;
    }

    private static boolean isSame(FilePath directory, StorePath output, String job) throws IOException {
        FilePath registration = directory.resolve(OutputDirectory.ATTEMPTS).resolve(job + CommitState.JOB);
        try {
            // The size excludes stores such as HTTP, which report every path as existing.
            return directory.equals(output)
                    || directory
                            .store()
                            .look(registration)
                            .filter(file -> file.size() == 0)
                            .isPresent();
        } catch (AccessDeniedException e) {
            return directory instanceof StorePath named
                    && named.resolve(OutputDirectory.SUCCESS).isBelow(output);
        }
    }
}
