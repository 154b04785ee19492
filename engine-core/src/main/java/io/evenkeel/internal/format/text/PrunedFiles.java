package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.InputListing;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.storage.store.FilePath;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of an input, and those that remain after partition pruning. Immutable.
 *
 * @param where the predicate; empty for all rows
 * @param listed all files that the input names
 * @param read those that are read
 */
public record PrunedFiles(Optional<ConditionNode> where, List<FilePiece> listed, List<FilePiece> read) {

    /** Copies the lists. */
    public PrunedFiles {
        listed = List.copyOf(listed);
        read = List.copyOf(read);
    }

    /** Lists an input as {@link InputListing} does. */
    public static PrunedFiles of(String input, Optional<ConditionNode> where) {
        return of(input, where, ValueSpelling.USUAL);
    }

    /** Lists an input whose partition values are in a given notation. */
    public static PrunedFiles of(String input, Optional<ConditionNode> where, ValueSpelling ofPaths) {
        ValueOrder.TextReading reading = ValueOrder.TextReading.of(ofPaths);
        List<FilePiece> listed = InputListing.list(input);
        List<FilePiece> read = where.isEmpty()
                ? listed
                : listed.stream()
                        .filter(file -> Outcomes.admits(where.get(), file.file().columns(), reading))
                        .toList();
        return new PrunedFiles(where, listed, read);
    }

    /** Returns whether a predicate may decide which files are read. Releases differ in what they prune. */
    public boolean isPrunable() {
        return where.isPresent()
                && listed.stream().anyMatch(piece -> !piece.file().columns().isEmpty());
    }

    /** Returns the names of the files that are read if a predicate may have chosen them, and otherwise none. */
    public List<String> selected() {
        return isPrunable() ? read.stream().map(FilePiece::name).toList() : List.of();
    }

    /** Returns the distinct stored files. */
    public List<StoredFile> stored() {
        return listed.stream().map(piece -> piece.file().stored()).distinct().toList();
    }

    /**
     * Returns the paths that an overwrite must not replace: the files that are read, and the root directories of the
     * skipped ones. So a job may replace a partition that its predicate skips, but not the whole table.
     */
    public List<StoredFile> protectedPaths() {
        return Stream.concat(
                        read.stream().map(piece -> piece.file().stored()),
                        skipped().stream().map(piece -> rootOf(piece.file())))
                .distinct()
                .toList();
    }

    private static StoredFile rootOf(InputFile file) {
        FilePath root = file.stored().path();
        for (int level = 0; level <= file.columns().size(); level++) {
            root = root.parent().orElse(root);
        }
        return new StoredFile(root.uri(), 0, 0);
    }

    /** Returns the pruned files. */
    public List<FilePiece> skipped() {
        Set<FilePiece> known = new HashSet<>(read);
        return listed.stream().filter(file -> !known.contains(file)).toList();
    }

    /**
     * Returns a description of how many files are pruned; empty if there is no predicate.
     *
     * @param more whatever else is pruned
     */
    public String findings(String more) {
        return where.map(condition -> "; where " + condition + ": " + (listed.size() - read.size()) + " of "
                        + listed.size() + " files" + more + " are skipped")
                .orElse("");
    }
}
