package io.evenkeel.internal.format.file;

import io.evenkeel.internal.format.file.OutputStaging.Renaming;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The renames that change some files of a local table. They are recorded in a file that appears atomically, which is the commit
 * point. A rename is due if its source exists and its target does not, so the list can be replayed after a crash at any point,
 * also one during a rollback. Immutable.
 *
 * <pre>
 * evenkeel-renames 1
 * FROM TO                        URI paths relative to the table
 * end
 * </pre>
 *
 * @param table contains all sources and targets
 * @param file where the list is recorded
 */
record RenameJournal(Path table, Path file, Renaming renaming) {

    private static final String BEGIN = "evenkeel-renames 1";
    private static final String END = "end";

    /** The rename of one file. */
    record Move(Path from, Path to) {}

    /** Returns whether a commit is recorded and neither completed nor rolled back. */
    boolean isOpen() throws IOException {
        return exists(file);
    }

    /** Does all renames. If one fails, they are undone; if that fails too, the journal stays open. */
    void commit(List<Move> moves) throws IOException {
        int prefix = tableUri().length();
        List<String> lines = new ArrayList<>(List.of(BEGIN));
        for (Move move : moves) {
            lines.add(move.from().toUri().toString().substring(prefix) + " "
                    + move.to().toUri().toString().substring(prefix));
        }
        lines.add(END);
        Files.write(inactive(), lines);
        renaming.rename(inactive(), file);
        try {
            apply(moves);
        } catch (IOException e) {
            rollBack(moves, e);
            throw e;
        }
    }

    private void rollBack(List<Move> moves, IOException cause) throws IOException {
        List<Move> reversed = new ArrayList<>();
        for (int i = moves.size() - 1; i >= 0; i--) {
            reversed.add(new Move(moves.get(i).to(), moves.get(i).from()));
        }
        try {
            apply(reversed);
        } catch (IOException e) {
            cause.addSuppressed(e);
            throw new IOException(
                    FileFailures.reason(cause) + "; the rollback failed too, so the next process that reads or"
                            + " writes the directory completes this commit",
                    cause);
        }
    }

    /** Completes an open commit. */
    void replay() throws IOException {
        if (!isOpen()) {
            return;
        }
        List<String> lines = Files.readAllLines(file);
        if (lines.size() < 2
                || !lines.get(0).equals(BEGIN)
                || !lines.get(lines.size() - 1).equals(END)) {
            throw new IOException(file + " is corrupt or was written by a later version");
        }
        List<Move> moves = new ArrayList<>();
        for (String line : lines.subList(1, lines.size() - 1)) {
            int space = line.indexOf(' ');
            moves.add(new Move(inTable(line.substring(0, Math.max(0, space))), inTable(line.substring(space + 1))));
        }
        apply(moves);
    }

    private Path inTable(String relative) throws IOException {
        try {
            Path path = Path.of(URI.create(tableUri() + relative));
            Path below = path.subpath(table.toAbsolutePath().getNameCount(), path.getNameCount());
            if (!below.equals(below.normalize()) || below.startsWith("..")) {
                throw new IOException(file + " names " + path + ", which is not below " + table);
            }
            return table.resolve(below);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is corrupt: '" + relative + "' is not a path", e);
        }
    }

    /** Ends with a slash, as the table is a directory. URIs preserve names that the machine's charset cannot decode. */
    private String tableUri() {
        return table.toUri().toString();
    }

    private Path inactive() {
        return file.resolveSibling(file.getFileName() + ".inactive");
    }

    private void apply(List<Move> moves) throws IOException {
        for (Move move : moves) {
            if (exists(move.from()) && !exists(move.to())) {
                Path directory = Objects.requireNonNull(move.to().getParent());
                if (!Files.isDirectory(directory)) {
                    Files.createDirectories(directory);
                }
                renaming.rename(move.from(), move.to());
            }
        }
        for (Path directory :
                moves.stream().map(move -> move.from().getParent()).distinct().toList()) {
            removeIfEmpty(directory);
        }
        renaming.rename(file, inactive());
    }

    private void removeIfEmpty(Path directory) throws IOException {
        try {
            for (Path empty = directory;
                    empty != null && !empty.equals(table) && !Files.isSymbolicLink(empty);
                    empty = empty.getParent()) {
                Files.deleteIfExists(empty);
            }
        } catch (DirectoryNotEmptyException e) {
            // It still has files, and so have its ancestors.
        }
    }

    /** Unlike {@link Files#exists}, does not take an I/O error for a missing file. */
    private static boolean exists(Path path) throws IOException {
        try {
            Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
