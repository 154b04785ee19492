package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.DriverSplits;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.FileSplit;
import io.evenkeel.internal.format.file.Findings;
import io.evenkeel.internal.format.file.SplitPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The files of a line-based input, with their detected formats and their splits. Immutable. */
public final class TextInput {

    private final String findings;
    private final DriverSplits<TextSplit> splits;

    private TextInput(String findings, DriverSplits<TextSplit> splits) {
        this.findings = findings;
        this.splits = splits;
    }

    /**
     * Lists an input, detects the formats of its files, and splits them.
     *
     * @param source the reader's name, for messages
     * @throws io.evenkeel.error.EngineException naming the path
     */
    public static TextInput of(String source, String input, TextOptions options) {
        return of(source, PrunedFiles.of(input, Optional.empty()), options);
    }

    /** Returns the input for files that were already listed. */
    public static TextInput of(String source, PrunedFiles input, TextOptions options) {
        return of(source, input, options, (file, head) -> file);
    }

    /** Returns the input for a reader of JSON objects. */
    public static TextInput ofObjects(String source, PrunedFiles input, TextOptions options) {
        return of(source, input, options, DetectedText::ofObjects);
    }

    private static TextInput of(
            String source, PrunedFiles input, TextOptions options, TextDetector.Look<DetectedText> look) {
        List<DetectedText> found = TextDetector.look(input.read(), options, look);
        Map<String, TextDialect> dialects = new HashMap<>();
        Findings findings = new Findings();
        for (DetectedText file : found) {
            if (dialects.put(file.file().name(), file.text().dialect()) == null) {
                findings.add(file.file(), file.words(), file.isUsual());
            }
        }
        findings.log(source);
        List<FilePiece> files = found.stream().map(file -> file.text().piece()).toList();
        List<TextSplit> splits = SplitPlan.of(
                        files,
                        options.minPartitions(),
                        options.minSplitBytes(),
                        options.maxSplitBytes(),
                        piece -> dialect(piece, dialects).canBeCut(piece.file()))
                .stream()
                .map(split -> withDialects(split, dialects))
                .toList();
        return new TextInput(findings.line() + input.findings(""), new DriverSplits<>(source, splits, input.listed()));
    }

    private static TextSplit withDialects(FileSplit split, Map<String, TextDialect> dialects) {
        return new TextSplit(split.pieces().stream()
                .map(piece -> aligned(piece, dialect(piece, dialects)))
                .toList());
    }

    private static TextDialect dialect(FilePiece piece, Map<String, TextDialect> dialects) {
        return Objects.requireNonNull(dialects.get(piece.file().name()));
    }

    /** Aligns a piece's boundaries to code units. */
    private static TextPiece aligned(FilePiece piece, TextDialect dialect) {
        int unit = Math.max(1, dialect.unitBytes());
        long start = (piece.start() + unit - 1) / unit * unit;
        long end = Math.min(piece.size(), (piece.end() + unit - 1) / unit * unit);
        return new TextPiece(piece.part(Math.min(start, end), end), dialect);
    }

    /** Returns the detection results, in one line. */
    public String findings() {
        return findings;
    }

    public DriverSplits<TextSplit> splits() {
        return splits;
    }

    /**
     * Returns the extent of the line positions in each split; empty if some pieces don't know their offset in the whole
     * text.
     */
    public static Optional<long[]> places(DriverSplits<TextSplit> splits) {
        boolean areLost =
                splits.all().stream().flatMap(split -> split.pieces().stream()).anyMatch(TextPiece::losesPlaces);
        return areLost
                ? Optional.empty()
                : Optional.of(splits.sums(split ->
                        split.pieces().stream().mapToLong(TextPiece::places).sum()));
    }

    /** Returns the stored bytes of each split. */
    public static long[] boundaries(DriverSplits<TextSplit> splits) {
        return splits.sums(split -> split.pieces().stream()
                .mapToLong(piece -> piece.piece().length())
                .sum());
    }
}
