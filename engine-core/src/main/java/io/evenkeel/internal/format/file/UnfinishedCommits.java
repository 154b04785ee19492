package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.Backoff;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import io.evenkeel.internal.storage.store.LocalPath;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Completes the commits of other jobs before a part of their table is used. A commit is recorded at the root of its table, but
 * changes the partition directories below. Checks each directory once. Confined to one thread.
 */
final class UnfinishedCommits {

    private static final int MAX_PASSES = 10;
    private static final int POLL_MILLIS = 200;
    private static final int MAX_WAIT_SECONDS = 30;

    private final Set<FilePath> checked = new HashSet<>();

    /** The time of {@code _SUCCESS} in the checked directories. Every commit renews it. */
    private final Map<FilePath, Optional<Long>> marks = new HashMap<>();

    private boolean sawWriter;
    private boolean sawCommit;

    /**
     * Lists an input so that it has all of a commit or none of it. If a job writes to one of its remote directories, or commits
     * meanwhile, it is listed until two passes agree and the second has found no commit in progress.
     */
    static List<FilePiece> listConsistently(String input, Function<UnfinishedCommits, List<FilePiece>> listing) {
        Object previous = List.of(input);
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            UnfinishedCommits commits = new UnfinishedCommits();
            try {
                List<FilePiece> files = listing.apply(commits);
                commits.checkMarks();
                Object result =
                        files.stream().map(piece -> piece.file().stored()).toList();
                if (!commits.sawWriter || (!commits.sawCommit && result.equals(previous))) {
                    return files;
                }
                previous = result;
            } catch (EngineException e) {
                commits.checkMarks();
                Object result = String.valueOf(e.getMessage());
                if (!commits.sawWriter || (!commits.sawCommit && result.equals(previous))) {
                    throw e;
                }
                previous = result;
            }
        }
        throw new EngineException(
                ErrorCode.INPUT_UNREADABLE,
                "other jobs kept changing " + input + " while it was listed; read it again");
    }

    /** Completes the commits of the tables that a path is a partition or a local part file of. The path need not exist. */
    void completeAbove(FilePath path) throws IOException {
        for (FilePath absolute : PathAliases.of(path)) {
            Optional<FilePath> parent = absolute.parent();
            boolean isLocalPart = absolute instanceof LocalPath && PartNames.isPart(absolute.name());
            if (parent.isPresent()
                    && (isLocalPart || PathColumn.of(absolute.name()).isPresent())) {
                completeAt(parent.get());
            }
        }
    }

    /** Completes the commits above a directory, and then that of the directory itself. */
    void completeAt(FilePath directory) throws IOException {
        if (!checked.add(directory)) {
            return;
        }
        if (directory instanceof LocalPath || PathColumn.of(directory.name()).isEmpty()) {
            marks.put(directory, markOf(directory)); // not for each remote partition, which would double the requests
        }
        completeAbove(directory);
        if (directory instanceof LocalPath local) {
            OutputStaging.requireWhole(local.path());
        } else {
            complete((StorePath) directory);
        }
    }

    /**
     * Asks for another pass if a commit to a checked directory has begun since. That pass first waits for the commit, so two equal
     * results cannot both have a part of it.
     */
    private void checkMarks() {
        marks.forEach((directory, before) -> {
            boolean isCommitting = before.isEmpty()
                    && directory instanceof LocalPath local
                    && OutputStaging.isCommitting(local.path());
            sawWriter |= isCommitting || !before.equals(markOf(directory));
        });
    }

    private static Optional<Long> markOf(FilePath directory) {
        try {
            return directory
                    .store()
                    .look(directory.resolve(OutputDirectory.SUCCESS))
                    .map(FileStatus::modifiedMicros);
        } catch (IOException e) {
            return Optional.empty(); // An account may have access to one partition only.
        }
    }

    /** Completes the commit of a directory that a job is known to have written to during this pass. */
    void completeWritten(StorePath directory) throws IOException {
        sawWriter = true;
        complete(directory);
    }

    /** Discards this pass, because a commit has overlapped it. */
    void noteCommit() {
        sawWriter = true;
        sawCommit = true;
    }

    /** Completes the commit of a remote directory, even if it was checked before. */
    void complete(StorePath directory) throws IOException {
        CommitState state;
        try {
            state = CommitState.read(directory);
        } catch (AccessDeniedException e) {
            return; // An account may have access to one partition only.
        }
        sawWriter |= !state.isIdle();
        if (state.hasProposal()) {
            try {
                recoverOrAwait(directory, state);
            } catch (IOException e) {
                sawWriter = false; // Another pass would fail in the same way.
                throw e;
            }
            noteCommit();
        }
    }

    /** A reader without write permission can only wait for the job. */
    private static void recoverOrAwait(StorePath directory, CommitState state) throws IOException {
        try {
            new CommitProtocol(directory).recover(state);
        } catch (AccessDeniedException e) {
            for (int polls = 0; CommitState.read(directory).hasProposal(); polls++) {
                if (polls * POLL_MILLIS >= MAX_WAIT_SECONDS * 1000) {
                    throw new IOException(
                            "a commit to " + directory + " has not finished within " + MAX_WAIT_SECONDS
                                    + " s; if its job"
                                    + " has died, read it once with Evenkeel as a user who may write there",
                            e);
                }
                Backoff.sleep(POLL_MILLIS);
            }
        }
    }
}
