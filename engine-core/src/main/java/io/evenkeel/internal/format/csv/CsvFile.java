package io.evenkeel.internal.format.csv;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.WrongFormat;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.TextPiece;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.RecordColumns;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A CSV file with its dialect and header. Immutable.
 *
 * @param end the text offset of the skipped trailing rows; above all offsets if there are none
 * @param hasUnseenEnd whether that is known only after the whole file is read
 * @param missing the names of columns that only other files of the input have
 */
record CsvFile(
        TextPiece text, CsvDialect dialect, CsvHeader header, long end, boolean hasUnseenEnd, List<String> missing)
        implements Serializable {

    /** Copies the names. */
    CsvFile {
        missing = List.copyOf(missing);
    }

    CsvFile withMissing(List<String> columns) {
        return new CsvFile(text, dialect, header, end, hasUnseenEnd, columns);
    }

    /** Returns this file with the {@link #commaColumns} and {@link #dayFirstColumns} of all files of the input. */
    CsvFile withOtherFiles(Set<String> comma, Set<String> dayFirst) {
        ValueEvidence values = dialect.values().withOtherFiles(indexes(comma), indexes(dayFirst));
        return new CsvFile(
                text, dialect.withValues(values, dialect.endsWithSeparator()), header, end, hasUnseenEnd, missing);
    }

    /** Returns the normalized names of the columns that show a decimal comma. */
    Stream<String> commaColumns() {
        return normalizedNames(dialect.values()::hasComma);
    }

    /** Returns the normalized names of the columns that show the day first in dates with dots. */
    Stream<String> dayFirstColumns() {
        return normalizedNames(dialect.values().dotted()::hasDayFirst);
    }

    private Stream<String> normalizedNames(IntPredicate test) {
        return IntStream.range(0, header.own()).filter(test).mapToObj(this::normalizedName);
    }

    private Set<Integer> indexes(Set<String> normalizedNames) {
        return IntStream.range(0, header.own())
                .filter(i -> normalizedNames.contains(normalizedName(i)))
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Returns the name as it is matched with components, so that {@code KG} in one file is {@code kg} in another. */
    private String normalizedName(int column) {
        return RecordColumns.key(header.names().get(column));
    }

    /** Returns the notation of each column, given the types that columns are read as. */
    IntFunction<ValueSpelling> spellings(Map<Integer, Class<?>> types) {
        IntFunction<ValueSpelling> own = dialect.values().spellings(types);
        Set<Integer> inPath = fixed().keySet();
        ValueSpelling ofPath = pathSpelling();
        return column -> inPath.contains(column) ? ofPath : own.apply(column);
    }

    /** Returns the notation of the values in its path. */
    ValueSpelling pathSpelling() {
        return ValueSpelling.ofPaths(dialect.values().givenDayFirst());
    }

    /** Returns the columns of the input: first those of the file in its order, then those that only others have. */
    List<String> columns() {
        List<String> all = new ArrayList<>(header.names());
        all.addAll(missing);
        return all;
    }

    /** A file and a description of how its dialect was detected. */
    record Found(CsvFile file, String words, boolean isUsual) {}

    /** Detects the dialect of a file and reads its header. */
    static Found find(DetectedText file, byte[] head, CsvOptions options) {
        if (head.length == 0) {
            requireEmpty(file.text());
        }
        WrongFormat.refuseAsText(head, file.file());
        CsvHead sample = CsvHead.of(file, head, options);
        boolean isWhole = sample.isWhole();
        byte[] text = sample.head();
        if (options.hasHeader() && options.separator().isEmpty()) {
            WrongFormat.refuseAsTable(text, file.file());
        }
        DialectDetector.Found dialect = DialectDetector.find(file, text, isWhole, options);
        CsvHeader header = CsvHeader.read(file.text(), dialect.dialect(), text, isWhole, options)
                .withPath(file.file().columns());
        if (!isWhole
                && header.own() == 1
                && header.bytes() > text.length
                && options.separator().isEmpty()) {
            throw new EngineException(
                    ErrorCode.MALFORMED_INPUT,
                    sample.name() + ": its header extends past the " + text.length
                            + " bytes that are examined to detect the"
                            + " separator; set it with separator(…), or on the command line with --separator");
        }
        TableEnd.Found end = TableEnd.find(file, text, isWhole, dialect.dialect(), options);
        return new Found(
                new CsvFile(file.text(), dialect.dialect(), header, end.place(), end.isUnseen(), List.of()),
                file.words() + ", " + dialect.why() + end.words(),
                file.isUsual() && dialect.isUsual() && end.words().isEmpty());
    }

    /** The head is also empty if the start of the file can't be decompressed; reading it reports why. */
    private static void requireEmpty(TextPiece text) {
        byte[] buffer = new byte[CompressionDetector.HEAD_BYTES];
        try (ByteFeed bytes = text.open(0, buffer.length)) {
            while (bytes.read(buffer, 0, buffer.length) >= 0) {
                // The corruption or the end of the file comes soon.
            }
        } catch (IOException e) {
            throw text.piece().failed(0, e);
        }
    }

    /**
     * Returns the bytes of its text, from an offset if offsets are known. The caller closes them.
     *
     * @param bufferBytes the read size
     */
    ByteFeed open(long from, CsvOptions options, int bufferBytes) throws IOException {
        return hasUnseenEnd ? TableEnd.open(text, dialect, options, bufferBytes) : text.open(from, bufferBytes);
    }

    /** Returns a parser positioned before the first row. The caller closes it. */
    CsvParser openRows(CsvOptions options, int bufferBytes) throws IOException {
        CsvParser parser =
                new CsvParser(file().name(), open(0, options, bufferBytes), 0, end, 1, dialect, options, bufferBytes);
        try {
            parser.fix(fixed());
            parser.skip(header.bytes(), header.lines());
            return parser;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, parser);
            throw e;
        }
    }

    /** Returns the extent of the row positions in one of its pieces. */
    long places(FilePiece piece) {
        return new TextPiece(piece, dialect.text()).places();
    }

    /** Returns the partition values of its path, by column index. */
    Map<Integer, Optional<String>> fixed() {
        return header.fixed(file().columns());
    }

    InputFile file() {
        return text.piece().file();
    }
}
