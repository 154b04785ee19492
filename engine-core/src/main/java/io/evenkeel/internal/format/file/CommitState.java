package io.evenkeel.internal.format.file;

import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One listing of the files of {@link CommitProtocol} in an output's {@code _temporary}. Immutable.
 *
 * <pre>
 * ID.job        the job may still commit, or has committed and not yet noticed
 * ID.intent     the job is committing; its votes count only while this file exists
 * ID.vote-1     its {@link CommitManifest}, or an empty file for a commit that changes nothing
 * ID.vote-N     an empty file: a vote for the job in round N
 * ID.started    the old _SUCCESS is deleted
 * commit        the manifest of a release that had no votes
 * </pre>
 */
record CommitState(Set<String> names) {

    static final String JOB = ".job";
    static final String INTENT = ".intent";
    static final String STARTED = ".started";
    static final String LEGACY_MANIFEST = "commit";

    private static final Pattern VOTE = Pattern.compile("([0-9a-f]+)\\.vote-(\\d{1,9})");

    /** A vote for a job. */
    record Vote(String job, int round) {

        String fileName() {
            return job + ".vote-" + round;
        }
    }

    /**
     * For decisions that cannot be undone: the union of two listings. Servers on top of a file system, such as S3Proxy, silently
     * truncate a listing if a file disappears during it.
     */
    static CommitState readTwice(StorePath output) throws IOException {
        Set<String> names = new HashSet<>(read(output).names);
        names.addAll(read(output).names);
        return new CommitState(Set.copyOf(names));
    }

    static CommitState read(StorePath output) throws IOException {
        return of(entries(output));
    }

    static CommitState of(List<FileStatus> entries) {
        return new CommitState(
                entries.stream().map(entry -> entry.path().name()).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns the entries of {@code _temporary}, which need not exist. */
    static List<FileStatus> entries(StorePath output) throws IOException {
        try {
            return output.store().list(output.resolve(OutputDirectory.ATTEMPTS), name -> true);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        }
    }

    boolean has(String name) {
        return names.contains(name);
    }

    List<String> endingWith(String suffix) {
        return names.stream().filter(name -> name.endsWith(suffix)).sorted().toList();
    }

    /** Returns whether no job is registered or committing. */
    boolean isIdle() {
        return endingWith(JOB).isEmpty() && !hasIntent();
    }

    /** Returns whether a job is preparing or applying a commit. */
    boolean hasIntent() {
        return !endingWith(INTENT).isEmpty() || has(LEGACY_MANIFEST);
    }

    /** Returns whether a commit has been proposed and is not complete. */
    boolean hasProposal() {
        return leader().isPresent() || has(LEGACY_MANIFEST);
    }

    /** Returns the vote of the highest round; the job id breaks ties. */
    Optional<Vote> leader() {
        return votes().max(Comparator.comparingInt(Vote::round).thenComparing(Vote::job));
    }

    /** Returns whether a vote is two rounds ahead of all other jobs, including those that have not voted yet. */
    boolean isDecisive(Vote leader) {
        return leader.round() >= 2
                && votes().allMatch(vote -> vote.job().equals(leader.job()) || vote.round() <= leader.round() - 2);
    }

    private Stream<Vote> votes() {
        return names.stream()
                .map(VOTE::matcher)
                .filter(Matcher::matches)
                .map(name -> new Vote(name.group(1), Integer.parseInt(name.group(2))))
                .filter(vote -> has(vote.job() + INTENT));
    }
}
