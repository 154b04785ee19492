package io.evenkeel.internal.skew.diagnosis.data;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.csv.CsvColumn;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.ColumnFormat;
import io.evenkeel.internal.format.file.CompressionDetector;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.MissingColumnException;
import io.evenkeel.internal.format.file.TableFormat;
import io.evenkeel.internal.format.json.JsonColumn;
import io.evenkeel.internal.format.text.DetectedText;
import io.evenkeel.internal.format.text.TextDetector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads a column of the files that jobs read, as jobs read them: CSV with a header, JSON lines, or the format of
 * another module, detected from the first bytes.
 */
final class DataFiles {

    private final String column;
    private final KeySurvey survey;
    private final DataInput input;
    private final List<ColumnFormat> formats;
    private final List<Lacking> lacking = new ArrayList<>();

    /** How many files have the column, and how many unreadable rows were skipped. */
    private int having;

    private long badRows;

    /**
     * A file that lacks the column.
     *
     * @param isCounted whether its rows are counted, as rows without a key
     */
    private record Lacking(InputFile file, MissingColumnException why, boolean isCounted) {}

    /**
     * Reads into a survey.
     *
     * @param column its name; in JSON lines parts of a path are separated by dots
     * @param input the explicit options for reading the files
     * @param formats those that are tried before CSV and JSON
     */
    DataFiles(String column, KeySurvey survey, DataInput input, List<ColumnFormat> formats) {
        this.column = column;
        this.survey = survey;
        this.input = input;
        this.formats = List.copyOf(formats);
    }

    /**
     * Reads all files of an input: a file, a directory or a pattern.
     *
     * @throws EngineException if one can't be read, or is no such file
     */
    void read(String path) {
        List<InputFile> files = CompressionDetector.list(
                path, Optional.ofNullable(input.csv().text().packing()), (file, head) -> file);
        for (InputFile file : files) {
            long before = survey.rows();
            try {
                having += read(file, column, files.size() == 1) ? 1 : 0;
            } catch (MissingColumnException e) {
                lacking.add(new Lacking(file, e, survey.rows() > before));
            }
        }
    }

    /** Reads the current rows of a table. */
    void read(String path, TableFormat table) {
        table.read(path, column, this::add);
        having++;
    }

    /**
     * Counts the rows of files that lack the column, which jobs read as null there. Called when all inputs are read.
     *
     * @throws EngineException if no file has the column; the message names those there are
     */
    void finish() {
        if (having == 0 && !lacking.isEmpty()) {
            throw lacking.get(0).why();
        }
        lacking.stream().filter(file -> !file.isCounted()).forEach(file -> read(file.file(), null, false));
        if (!lacking.isEmpty()) {
            LoggerFactory.getLogger(DataFiles.class)
                    .warn(
                            "{} of {} files have no column '{}', such as {}; their rows have a null key",
                            lacking.size(),
                            lacking.size() + having,
                            column,
                            lacking.get(0).file().name());
        }
        if (badRows > 0) {
            LoggerFactory.getLogger(DataFiles.class).warn("{} malformed rows were skipped", badRows);
        }
    }

    /** Reads a column of a file, or a null for each row if no column is given; returns false for an empty file. */
    private boolean read(InputFile file, @Nullable String wanted, boolean isAlone) {
        byte[] head = file.head(CompressionDetector.HEAD_BYTES);
        try {
            for (ColumnFormat format : formats) {
                if (format.begins(head)) {
                    requireUnpacked(file, format);
                    format.read(file.whole(), wanted, this::add);
                    return true;
                }
            }
            if (FileKind.PARQUET.isKindOf(head)) {
                throw bad(
                        file.name(),
                        "Parquet files are read by the module evenkeel-io-parquet, which is not on the class path; add"
                                + " it, or write the column as CSV or JSON lines");
            }
            return readText(file, head, wanted, isAlone);
        } catch (IOException e) {
            throw new EngineException(ErrorCode.INPUT_UNREADABLE, "cannot read " + file.name() + ": " + e, e);
        }
    }

    private static void requireUnpacked(InputFile file, ColumnFormat format) {
        if (file.isPacked()) {
            throw bad(
                    file.name(),
                    "a " + format.title()
                            + " file cannot be read while it is compressed as a whole; decompress it first");
        }
    }

    private boolean readText(InputFile file, byte[] head, @Nullable String wanted, boolean isAlone) {
        DetectedText text = TextDetector.find(file, head, input.csv().text());
        String start = new String(text.text().dialect().asUtf8(head), StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .stripLeading();
        DetectedText objects = text.ofObjects(head);
        boolean mayBeDamaged = head.length == 0 && file.isPacked();
        if (start.isEmpty() && !mayBeDamaged) {
            if (isAlone) {
                throw bad(file.name(), "the file is empty");
            }
            return false;
        }
        BadRows bad = input.skipsBadRows() ? new BadRows.Skip() : new BadRows.Refuse();
        badRows += start.startsWith("{") || objects.text().dialect().isDocument()
                ? JsonColumn.read(objects, wanted, input.csv().text(), bad, this::add)
                : CsvColumn.read(text, head, wanted, input.csv(), bad, this::add);
        return true;
    }

    private void add(@Nullable Object key) {
        if (key == null) {
            survey.addWithoutKey();
        } else {
            survey.add(key, key instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : key.toString());
        }
    }

    private static EngineException bad(String file, String problem) {
        return new EngineException(ErrorCode.MALFORMED_INPUT, file + ": " + problem);
    }
}
