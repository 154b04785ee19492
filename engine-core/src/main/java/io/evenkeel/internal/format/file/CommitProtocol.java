package io.evenkeel.internal.format.file;

import static io.evenkeel.internal.format.file.CommitState.INTENT;
import static io.evenkeel.internal.format.file.CommitState.JOB;
import static io.evenkeel.internal.format.file.CommitState.LEGACY_MANIFEST;
import static io.evenkeel.internal.format.file.CommitState.STARTED;

import io.evenkeel.internal.format.file.CommitState.Vote;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.RemoteStore;
import io.evenkeel.internal.storage.store.StorePath;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Lets exactly one of the concurrent jobs for a directory of a remote store commit. It needs only consistent listings: no
 * conditional write, no lease and no clock. Any process may pause or die at any step, and any other can finish its commit.
 * {@link CommitState} lists the files. Thread-safe: all state is in the store.
 */
final class CommitProtocol {

    /*
     * 1. Register: write ID.job, and see no proposal in a later listing.
     * 2. Announce: write ID.intent, build the manifest, and check that ID.job still exists.
     * 3. Propose: write the manifest as the vote of round 1. From here on the job cannot withdraw.
     * 4. Decide, by the "racing counters" consensus on registers: vote for the leader in the next round until it is two rounds
     *    ahead. A process acts only on a leader that it knew before its listing began. So if P is seen decisive in round r, a
     *    first vote (r, Q) is impossible: (r - 1, Q) would be older than (r, P), and would have been seen.
     * 5. Fence: delete the other jobs' ID.job, list again, delete their ID.intent. Each of them fails its check in step 2, or its
     *    votes no longer count. A manifest that was built before another commit is therefore never applied after it.
     * 6. Apply the manifest, write _SUCCESS, delete the winner's ID.intent.
     *
     * Steps 4 to 6 are run by the job, and by every reader or writer that finds a proposal. One that resumes after a long pause
     * changes no data: it deletes only names that are never reused, and only intents that were fenced in any case.
     */

    private static final int MAX_ATTEMPTS = 3;
    private static final int MAX_CONFLICTS = 100;

    private final StorePath output;
    private final RemoteStore store;

    CommitProtocol(StorePath output) {
        this.output = output;
        this.store = output.store();
    }

    /** Registers a new job and returns its id. */
    String register() throws IOException {
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            String job = PartNames.uniqueMark();
            store.touch(file(job + JOB));
            if (!CommitState.readTwice(output).hasProposal()) {
                return job;
            }
            delete(List.of(job + JOB));
            recover();
        }
        throw contended();
    }

    /** Returns false once another commit has fenced the job. */
    boolean isRegistered(String job) throws IOException {
        return exists(job + JOB);
    }

    /** Must precede the listings that the manifest is built from; {@link #isRegistered} must follow them. */
    void announce(String job) throws IOException {
        store.touch(file(job + INTENT));
    }

    /**
     * Proposes a commit, and applies it if it wins. After an exception it may still be applied by another process.
     *
     * @return whether it is applied; false also if another process applied it and a later commit has already fenced the job
     */
    boolean commit(String job, CommitManifest manifest) throws IOException {
        Vote proposal = new Vote(job, 1);
        try {
            manifest.write(proposal.fileName());
        } catch (IOException e) {
            if (exists(job + INTENT)) { // otherwise the winner has removed the upload
                throw e;
            }
        }
        return finish(proposal);
    }

    private boolean finish(Vote proposal) throws IOException {
        retrying(() -> {
            Optional<CommitState> decided = decide(proposal);
            if (decided.isPresent() && winner(decided.get()).equals(proposal.job())) {
                complete(decided.get());
            }
        });
        // Fencing deletes the registration before the intent, and spares the winner's.
        return !exists(proposal.job() + INTENT) && isRegistered(proposal.job());
    }

    /** Ends a job that has not proposed a commit, or knows the result. Removes leftovers if no other job is active. */
    void release(String job) throws IOException {
        delete(List.of(job + JOB));
        delete(List.of(job + INTENT));
        StoreCleanup.run(output);
    }

    /** Commits nothing, so that every job that is registered now has either committed completely or never will. */
    void fence() throws IOException {
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            String job = register();
            announce(job);
            boolean hasWon = false;
            if (isRegistered(job)) {
                Vote proposal = new Vote(job, 1);
                store.touch(file(proposal.fileName()));
                hasWon = finish(proposal);
            }
            release(job);
            if (hasWon) {
                return;
            }
        }
        throw contended();
    }

    /** Completes or fences a commit in progress, for a job that commits to a directory above or below this one. */
    void excludeCommits() throws IOException {
        if (CommitState.read(output).hasIntent()) {
            fence();
        }
    }

    /** Completes a commit that has been proposed, whether its job is alive or not. */
    void recover() throws IOException {
        recover(CommitState.read(output));
    }

    /** Recovers from a listing that the caller already has. */
    void recover(CommitState state) throws IOException {
        if (!state.hasProposal()) {
            return;
        }
        LoggerFactory.getLogger(CommitProtocol.class).info("Completing the commit of another job to {}", output);
        if (state.has(LEGACY_MANIFEST)) {
            apply(LEGACY_MANIFEST, LEGACY_MANIFEST, LEGACY_MANIFEST + STARTED, false);
        }
        Optional<Vote> leader = state.leader();
        if (leader.isPresent()) {
            retrying(() -> {
                Optional<CommitState> decided = decide(leader.get());
                if (decided.isPresent()) {
                    complete(decided.get());
                }
            });
        }
        StoreCleanup.run(output);
    }

    /** Like {@link #recover()}, but gives up a commit that can never be applied. For a job that replaces the whole directory. */
    void recoverOrAbandon() throws IOException {
        CommitState state = CommitState.read(output);
        try {
            recover(state);
        } catch (CommitManifest.BrokenException e) {
            LoggerFactory.getLogger(CommitProtocol.class).warn("Replacing the incomplete output {}", output, e);
            // The rivals of the broken commit are fenced, so no other intent has votes.
            delete(state.endingWith(JOB));
            delete(state.has(LEGACY_MANIFEST) ? List.of(LEGACY_MANIFEST) : state.endingWith(INTENT));
        }
    }

    /** Returns a listing whose leader has won, or nothing if the commit has been completed meanwhile. */
    private Optional<CommitState> decide(Vote existing) throws IOException {
        Vote known = existing;
        for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
            CommitState state = CommitState.readTwice(output);
            Vote leader = state.leader().orElse(null);
            if (leader == null) {
                return Optional.empty();
            }
            if (!leader.equals(known)) {
                known = leader;
            } else if (state.isDecisive(leader)) {
                return Optional.of(state);
            } else {
                known = new Vote(leader.job(), leader.round() + 1);
                store.touch(file(known.fileName()));
            }
        }
        throw contended();
    }

    private static String winner(CommitState decided) {
        return decided.leader().orElseThrow().job();
    }

    private void complete(CommitState decided) throws IOException {
        String job = winner(decided);
        delete(rivals(decided, job, JOB));
        CommitState state = CommitState.readTwice(output);
        List<String> intents = rivals(state, job, INTENT);
        // A listing is not atomic: the intents are known to be the losers' only if the winner's has outlived it.
        if (state.has(job + INTENT) && (intents.isEmpty() || exists(job + INTENT))) {
            delete(intents);
            apply(new Vote(job, 1).fileName(), job + INTENT, job + STARTED, state.has(job + STARTED));
        }
    }

    private static List<String> rivals(CommitState state, String job, String suffix) {
        return state.endingWith(suffix).stream()
                .filter(name -> !name.equals(job + suffix))
                .toList();
    }

    /**
     * Step 6.
     *
     * @param intent the file that exists until the commit is complete
     * @param started the file that keeps late helpers from deleting the new {@code _SUCCESS}
     */
    private void apply(String manifestFile, String intent, String started, boolean hasStarted) throws IOException {
        FilePath success = output.resolve(OutputDirectory.SUCCESS);
        boolean hasDeletedSuccess = false;
        try {
            Optional<CommitManifest> manifest = CommitManifest.read(output, manifestFile);
            if (manifest.isPresent()) {
                if (!hasStarted) {
                    store.deleteFiles(output, List.of(success));
                    hasDeletedSuccess = true;
                    store.touch(file(started));
                }
                manifest.get().apply();
                if (exists(intent)) {
                    store.touch(success);
                    hasDeletedSuccess = false;
                }
            }
            delete(List.of(intent));
        } catch (IOException e) {
            if (exists(intent)) {
                throw e;
            }
        }
        // Another process was faster, and the deleted file may have been the new one.
        if (hasDeletedSuccess && !CommitState.read(output).hasProposal()) {
            store.touch(success);
        }
    }

    /** Idempotent steps. */
    @FunctionalInterface
    private interface Steps {
        void run() throws IOException;
    }

    /** Helpers can disturb each other, for example by deleting an empty directory that another is about to fill. */
    private static void retrying(Steps steps) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                steps.run();
                return;
            } catch (AccessDeniedException | InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private IOException contended() {
        return new IOException("other jobs keep committing to " + output + ", or its store has inconsistent listings");
    }

    private boolean exists(String name) throws IOException {
        return store.look(file(name)).isPresent();
    }

    private void delete(List<String> names) throws IOException {
        store.deleteFiles(
                output.resolve(OutputDirectory.ATTEMPTS),
                names.stream().map(this::file).toList());
    }

    private FilePath file(String name) {
        return output.resolve(OutputDirectory.ATTEMPTS).resolve(name);
    }
}
