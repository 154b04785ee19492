package io.evenkeel.internal.file;

import io.evenkeel.internal.store.FilePath;
import io.evenkeel.internal.store.FileStatus;
import io.evenkeel.internal.store.NewFile;
import io.evenkeel.internal.store.PendingFile;
import io.evenkeel.internal.store.RangedFile;
import io.evenkeel.internal.store.RemoteStore;
import io.evenkeel.internal.store.StorePath;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The steps by which an output takes its place in a store that can't rename a directory at once. They are written down first,
 * in a file that appears whole; from then on the output counts, and the steps are done by the job, or by whoever reads or
 * writes the directory next. Each may be done again, also by several at a time. {@code _SUCCESS} is gone before the first one
 * and there behind the last. Immutable.
 *
 * <pre>
 * evenkeel-commit 1
 * delete URI                     a file that is replaced
 * publish BYTES URI TICKET       a file of the output
 * end
 * </pre>
 *
 * @param replaced files that go
 * @param files of the output
 * @param publishesFirst whether the replaced files stay until all new ones are published; the order of the lines records it
 */
record StoreCommit(StorePath output, List<FilePath> replaced, List<PendingFile> files, boolean publishesFirst) {

    private static final String BEGIN = "evenkeel-commit 1";
    private static final String END = "end";
    private static final String DELETE = "delete";
    private static final String PUBLISH = "publish";

    /** The file that has the steps, in the directory of what is not published. */
    private static final String STEPS = "commit";

    StoreCommit {
        replaced = List.copyOf(replaced);
        files = List.copyOf(files);
    }

    /** All files among these and in the directories among them. */
    static List<FilePath> filesIn(Collection<FileStatus> entries) throws IOException {
        List<FilePath> files = new ArrayList<>();
        for (FileStatus entry : entries) {
            if (entry.isDirectory()) {
                files.addAll(filesIn(entry.path().store().list(entry.path(), name -> true)));
            } else {
                files.add(entry.path());
            }
        }
        return files;
    }

    private static StorePath steps(StorePath output) {
        return output.resolve(OutputDirectory.ATTEMPTS).resolve(STEPS);
    }

    /** Writes the steps down. */
    void begin() throws IOException {
        StringBuilder text = new StringBuilder(BEGIN).append('\n');
        StringBuilder deletes = new StringBuilder();
        replaced.forEach(path -> deletes.append(DELETE + " ").append(path.uri()).append('\n'));
        text.append(publishesFirst ? "" : deletes);
        for (PendingFile file : files) {
            text.append(PUBLISH + " ").append(file.bytes()).append(' ').append(file.place());
            text.append(' ').append(file.ticket()).append('\n');
        }
        text.append(publishesFirst ? deletes : "").append(END).append('\n');
        write(output, OutputDirectory.ATTEMPTS + "/" + STEPS, text.toString());
    }

    /** Writes a file that appears whole. */
    static void write(StorePath output, String name, String text) throws IOException {
        NewFile written = output.store().create(output, name);
        try (written) {
            written.write(text.getBytes(StandardCharsets.UTF_8));
        }
        output.store().publish(List.of(written.pending()));
    }

    /** Does all steps. */
    void complete() throws IOException {
        RemoteStore store = output.store();
        store.deleteFiles(output, List.of(output.resolve(OutputDirectory.SUCCESS)));
        if (publishesFirst) {
            store.publish(files);
            store.deleteFiles(output, replaced);
        } else {
            store.deleteFiles(output, replaced);
            store.publish(files);
        }
        write(output, OutputDirectory.SUCCESS, "");
        store.abandon(output);
    }

    /**
     * Goes on with a commit that was begun.
     *
     * @return whether there was one
     */
    static boolean settle(StorePath output) throws IOException {
        StorePath steps = steps(output);
        FileStatus written = output.store().look(steps).orElse(null);
        if (written == null) {
            return false;
        }
        byte[] bytes = new byte[Math.toIntExact(written.size())];
        try (RangedFile file = output.store().open(written)) {
            file.readFully(0, bytes, 0, bytes.length);
        } catch (NoSuchFileException e) {
            return true; // Somebody has done all steps meanwhile.
        }
        LoggerFactory.getLogger(StoreCommit.class)
                .info("A job did not complete its output to {}: this is done now", output);
        try {
            parse(output, new String(bytes, StandardCharsets.UTF_8)).complete();
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "the job that wrote it ended before its files were in their places; whoever may write there"
                            + " completes it by reading it with Evenkeel",
                    e);
        }
        return true;
    }

    /** Whether steps are written down that nobody has completed yet. */
    static boolean isBegun(StorePath output) throws IOException {
        return output.store().look(steps(output)).isPresent();
    }

    /** What the jobs that write to an output have there as long as nobody disturbs them. */
    static List<FilePath> signsIn(StorePath output) throws IOException {
        try {
            return filesIn(output.store().list(output.resolve(OutputDirectory.ATTEMPTS), name -> !name.equals(STEPS)));
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Gives up a commit that was begun and can't be completed. */
    static void forget(StorePath output) throws IOException {
        output.store().deleteFiles(output, List.of(steps(output)));
    }

    private static StoreCommit parse(StorePath output, String text) throws IOException {
        List<String> lines = text.lines().toList();
        if (lines.size() < 2
                || !lines.get(0).equals(BEGIN)
                || !lines.get(lines.size() - 1).equals(END)) {
            throw new IOException(steps(output) + " is no list of steps that this version knows");
        }
        List<FilePath> replaced = new ArrayList<>();
        List<PendingFile> files = new ArrayList<>();
        for (String line : lines.subList(1, lines.size() - 1)) {
            String[] words = line.split(" ", -1);
            if (words[0].equals(DELETE)) {
                replaced.add(inside(output, words[1]));
            } else {
                files.add(new PendingFile(inside(output, words[2]).uri(), Long.parseLong(words[1]), words[3]));
            }
        }
        return new StoreCommit(output, replaced, files, lines.get(1).startsWith(PUBLISH));
    }

    /** Whoever can write into the directory must not have others change anything outside of it. */
    private static StorePath inside(StorePath output, String uri) throws IOException {
        StorePath path = new StorePath(URI.create(uri).normalize());
        if (!path.isBelow(output)) {
            throw new IOException(steps(output) + " names " + path + ", which is not below " + output);
        }
        return path;
    }
}
