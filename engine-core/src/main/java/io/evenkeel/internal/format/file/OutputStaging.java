package io.evenkeel.internal.format.file;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.DirectoryName;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.internal.storage.OwnerFile;
import io.evenkeel.internal.storage.store.Backoff;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The staging area of an output, inside the output directory. So that directory is retained with its permissions,
 * whether it is a mount point or not, and files only have to be renamed within it.
 *
 * <pre>
 * out/part-00000 …                                    the old output, until the new one is complete
 * out/_temporary/evenkeel-output-PID-START-RANDOM/
 *     owner                                           locked as long as the job's process lives
 *     made                                            the job has created the output directory
 *     new/part-00000 …                                the new output
 *     discarded/                                      the files of attempts that were not accepted, until they are deleted
 *     clearing                                        the old output is being moved to old/
 *     filling                                         then the new one to its place
 *     renames                                         instead of these two, if only some files change: a {@link RenameJournal}
 * </pre>
 *
 * <p>The new output is committed once {@code clearing} or {@code renames} exists. From then on every step is resumable,
 * and the next reader or writer of the output resumes it. The leftovers of a process that died earlier are removed.
 *
 * <p>Confined to one thread.
 */
final class OutputStaging {

    private static final int POLL_MILLIS = 10;
    private static final int MAX_WAIT_MILLIS = 2_000;

    private static final String NEW = "new";
    private static final String OLD = "old";
    private static final String DISCARDED = "discarded";
    private static final String MADE = "made";
    private static final String CLEARING = "clearing";
    private static final String FILLING = "filling";
    private static final String RENAMES = "renames";

    /**
     * The entries of an output directory that are not part of the output; the second is at the root of a file system.
     */
    private static final Set<String> APART = Set.of(OutputDirectory.ATTEMPTS, "lost+found");

    /** Renames a file or directory; tests let the process die there. */
    @FunctionalInterface
    interface Renaming {

        Renaming ORDINARY = (from, to) -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);

        void rename(Path from, Path to) throws IOException;
    }

    private final Path output;
    private final Path place;
    private final OwnerFile owner;
    private final Renaming renaming;

    private OutputStaging(Path output, Path place, OwnerFile owner, Renaming renaming) {
        this.output = output;
        this.place = place;
        this.owner = owner;
        this.renaming = renaming;
    }

    /**
     * Creates the staging area for a new output.
     *
     * @param output a directory
     * @param isMade whether the job has created it
     * @throws EngineException if another job writes to it
     */
    static OutputStaging create(Path output, boolean isMade, Renaming renaming) throws IOException {
        Path temporary = output.resolve(OutputDirectory.ATTEMPTS);
        Path place = temporary.resolve(DirectoryName.ofThisProcess("output").text());
        OutputStaging staging = new OutputStaging(output, place, own(temporary, place), renaming);
        try {
            if (isMade) {
                Files.createFile(place.resolve(MADE));
            }
            Files.createDirectory(place.resolve(NEW));
            for (Path other : places(output)) {
                if (!other.equals(place)) {
                    throw inUse(output, "choose another directory, or wait for it to finish", other);
                }
            }
            if (isMade && entries(output).size() > 1) {
                throw new EngineException(ErrorCode.OUTPUT_EXISTS, "another job has just written to " + output);
            }
            return staging;
        } catch (IOException | RuntimeException e) {
            staging.remove(e);
            throw e;
        }
    }

    private static EngineException inUse(Path output, String advice, Path place) {
        return new EngineException(
                ErrorCode.OUTPUT_NOT_WRITABLE,
                "another job is writing to " + output + "; " + advice + recoveryAdvice(place));
    }

    /** The staging area itself must stay, because it may hold the only copy of old and new files. */
    private static String recoveryAdvice(Path place) {
        return ". If there is no such job, remove only the file " + place.resolve(OwnerFile.NAME)
                + "; the next job then completes or removes its output";
    }

    /** Rejects a directory that a live job is writing to. */
    static void requireUnused(Path output) throws IOException {
        List<Path> places = places(output);
        if (!places.isEmpty()) {
            throw inUse(output, "start again when it has ended", places.get(0));
        }
    }

    private static OwnerFile own(Path temporary, Path place) throws IOException {
        try {
            Files.createDirectories(place);
            return OwnerFile.create(place);
        } catch (IOException e) {
            try {
                FileTree.delete(place);
                removeEmpty(temporary);
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
    }

    private static List<Path> places(Path output) throws IOException {
        Path temporary = output.resolve(OutputDirectory.ATTEMPTS);
        try {
            return Files.isDirectory(temporary)
                    ? entries(temporary).stream()
                            .filter(entry -> DirectoryName.parse(nameOf(entry)).isPresent())
                            .toList()
                    : List.of();
        } catch (NoSuchFileException e) {
            return List.of(); // its job has just ended
        } catch (AccessDeniedException e) {
            if (Files.exists(output.resolve(OutputDirectory.SUCCESS))) {
                return List.of(); // a commit removes this mark first
            }
            throw e;
        }
    }

    /** Returns a name for comparisons only: a string loses the characters that the locale cannot hold. */
    private static String nameOf(Path entry) {
        return String.valueOf(entry.getFileName());
    }

    private static List<Path> entries(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(found::add);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    /** Returns the directory in which tasks write. */
    Path files() {
        return place.resolve(NEW);
    }

    /**
     * Removes the directory in which attempts write. Some may still run, because a job does not wait for the attempts that it
     * kills. Renaming it first makes their further calls fail.
     */
    void discardAttempts() throws IOException {
        Path attempts = files().resolve(OutputDirectory.ATTEMPTS);
        try {
            Files.move(attempts, place.resolve(DISCARDED), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) { // it is gone, or the file system cannot rename directories
            FileTree.delete(attempts);
        }
    }

    /** Replaces the old output with the new one. On failure, the old one is restored. */
    void publish() throws IOException {
        try {
            Files.createFile(place.resolve(CLEARING));
            complete();
            Files.delete(place.resolve(FILLING));
        } catch (IOException e) {
            try {
                takeBack();
            } catch (IOException again) {
                e.addSuppressed(again);
            }
            throw e;
        }
        for (Path left : entries(output.resolve(OutputDirectory.ATTEMPTS))) {
            if (DirectoryName.parse(nameOf(left)).isEmpty()) {
                FileTree.delete(left); // of another program, and as old as what was replaced
            }
        }
    }

    /**
     * Adds files to the output and removes others. If that fails, the old output is restored.
     *
     * @param added renames from {@link #files} into the output
     */
    void publish(List<RenameJournal.Move> added, List<Path> replaced) throws IOException {
        Path success = output.resolve(OutputDirectory.SUCCESS);
        Path old = place.resolve(OLD);
        List<RenameJournal.Move> moves = new ArrayList<>();
        if (Files.exists(success, LinkOption.NOFOLLOW_LINKS)) {
            moves.add(new RenameJournal.Move(success, old.resolve(OutputDirectory.SUCCESS)));
        }
        for (Path file : replaced) {
            moves.add(new RenameJournal.Move(file, old.resolve(Integer.toString(moves.size()))));
        }
        moves.addAll(added);
        moves.add(new RenameJournal.Move(files().resolve(OutputDirectory.SUCCESS), success));
        journal().commit(moves);
    }

    private RenameJournal journal() {
        return new RenameJournal(output, place.resolve(RENAMES), renaming);
    }

    private static boolean isBegun(Path place) {
        return Stream.of(CLEARING, FILLING, RENAMES).anyMatch(name -> Files.exists(place.resolve(name)));
    }

    /** Returns whether a commit to a directory is known to have begun. */
    static boolean isCommitting(Path output) {
        try {
            return places(output).stream().anyMatch(OutputStaging::isBegun);
        } catch (IOException e) {
            return false;
        }
    }

    /** Resumes a started commit from its current step. */
    private void complete() throws IOException {
        if (Files.exists(place.resolve(CLEARING))) {
            Path old = place.resolve(OLD);
            if (!Files.isDirectory(old)) {
                Files.createDirectory(old);
            }
            moveAll(output, old, true);
            renaming.rename(place.resolve(CLEARING), place.resolve(FILLING));
        }
        if (Files.exists(place.resolve(FILLING))) {
            moveAll(files(), output, false);
        }
    }

    /** Rolls back in reverse order; {@link #complete} can resume from each step. */
    private void takeBack() throws IOException {
        if (Files.exists(place.resolve(FILLING))) {
            moveAll(output, files(), true);
            renaming.rename(place.resolve(FILLING), place.resolve(CLEARING));
        }
        if (Files.isDirectory(place.resolve(OLD))) {
            moveAll(place.resolve(OLD), output, false);
        }
        Files.deleteIfExists(place.resolve(CLEARING));
    }

    /** An output is marked as complete only while all its files are there. */
    private void moveAll(Path from, Path to, boolean markFirst) throws IOException {
        Path mark = from.resolve(OutputDirectory.SUCCESS);
        boolean isMarked = Files.exists(mark, LinkOption.NOFOLLOW_LINKS);
        if (isMarked && markFirst) {
            move(mark, to.resolve(OutputDirectory.SUCCESS));
        }
        for (Path entry : entries(from)) {
            if (!entry.equals(mark) && !APART.contains(nameOf(entry))) {
                move(entry, to.resolve(entry.getFileName()));
            }
        }
        if (isMarked && !markFirst) {
            move(mark, to.resolve(OutputDirectory.SUCCESS));
        }
    }

    /** Some overlay file systems can't rename a directory of a lower layer, only its entries. */
    private void move(Path from, Path to) throws IOException {
        try {
            renaming.rename(from, to);
        } catch (IOException e) {
            if (!Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
                throw e;
            }
            Files.createDirectories(to);
            for (Path entry : entries(from)) {
                move(entry, to.resolve(entry.getFileName()));
            }
            Files.delete(from);
        }
    }

    /**
     * Removes the staging area, unless it has a started commit that could be neither completed nor rolled back; that is
     * left for the next job.
     */
    void remove(Throwable cause) {
        try {
            remove();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Removes the staging area, including the replaced output, when nothing has failed yet. */
    void remove() throws IOException {
        try (owner) {
            if (isBegun(place) || journal().isOpen()) {
                return;
            }
            discardAttempts();
            for (Path entry : entries(place)) {
                if (!nameOf(entry).equals(OwnerFile.NAME) && !nameOf(entry).equals(MADE)) {
                    FileTree.delete(entry);
                }
            }
            Files.deleteIfExists(place.resolve(MADE)); // after the large trees, during which the process may end
            FileTree.delete(place);
        }
        removeEmpty(output.resolve(OutputDirectory.ATTEMPTS));
    }

    private static void removeEmpty(Path directory) throws IOException {
        try {
            Files.deleteIfExists(directory);
        } catch (DirectoryNotEmptyException e) {
            log().debug("{} is in use", directory);
        }
    }

    /** Completes or removes the staging areas of processes that died while writing to a directory. */
    static void settle(Path output) throws IOException {
        for (Path place : places(output)) {
            settle(output, place);
        }
    }

    /** One thread at a time: if a second one tested the lock, closing its file would release the lock of the first. */
    private static synchronized void settle(Path output, Path place) throws IOException {
        Optional<OwnerFile> owner = OwnerFile.takeOver(place);
        if (owner.isPresent()) {
            new OutputStaging(output, place, owner.get(), Renaming.ORDINARY).settle();
        }
    }

    private void settle() throws IOException {
        boolean isWhole = isBegun(place);
        boolean isMade = Files.exists(place.resolve(MADE));
        log().info(
                        "The process that wrote an output to {} has died: {}",
                        output,
                        isWhole ? "the output was complete and is committed" : "the partial output is removed");
        try {
            journal().replay();
            complete();
        } catch (IOException e) {
            Closing.after(e, owner); // so that a later attempt can take over
            throw e;
        }
        Files.deleteIfExists(place.resolve(FILLING));
        remove();
        if (isMade && !isWhole) {
            removeEmpty(output);
        }
    }

    /**
     * Checks that a directory holds one output and not parts of two. It briefly waits for a commit that is running.
     *
     * @throws EngineException with {@link ErrorCode#INPUT_UNREADABLE} if its files are being replaced
     */
    static void requireWhole(Path input) throws IOException {
        for (int waited = 0; !places(input).isEmpty(); waited += POLL_MILLIS) {
            IOException failure = null;
            try {
                settle(input);
            } catch (IOException e) {
                failure = e;
            }
            Optional<Path> begun =
                    places(input).stream().filter(OutputStaging::isBegun).findAny();
            if (begun.isEmpty()) {
                return;
            } else if (failure != null || waited >= MAX_WAIT_MILLIS) {
                throw new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        "the files in " + input + " are being replaced by another job"
                                + (failure == null
                                        ? "; read them when it has ended" + recoveryAdvice(begun.get())
                                        : " that has died, and can't be completed: " + FileFailures.reason(failure)),
                        failure);
            }
            Backoff.sleep(POLL_MILLIS);
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(OutputStaging.class);
    }
}
