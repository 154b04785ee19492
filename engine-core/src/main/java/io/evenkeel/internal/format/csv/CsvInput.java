package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.FileSplit;
import io.evenkeel.internal.format.file.Findings;
import io.evenkeel.internal.format.file.InputFile;
import io.evenkeel.internal.format.file.SplitPlan;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.format.text.TextDetector;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The files of a CSV input, with their headers, and their splits. Immutable; stays at the driver. */
public final class CsvInput {

    private final String input;
    private final PrunedFiles wanted;
    private final CsvOptions options;
    private final Map<InputFile, CsvFile> files;
    private final List<String> columns;
    private final String findings;
    private final List<FileSplit> splits;

    private CsvInput(
            String input,
            PrunedFiles wanted,
            CsvOptions options,
            Map<InputFile, CsvFile> files,
            List<String> columns,
            String findings,
            List<FileSplit> splits) {
        this.input = input;
        this.wanted = wanted;
        this.options = options;
        this.files = files;
        this.columns = columns;
        this.findings = findings;
        this.splits = splits;
    }

    /**
     * Lists an input, detects each file's dialect, reads its header, and splits the rest.
     *
     * @throws io.evenkeel.error.EngineException naming the path
     */
    public static CsvInput of(String input, CsvOptions options) {
        return of(input, options, Optional.empty());
    }

    /**
     * Lists an input with partition pruning.
     *
     * @param where the predicate; empty for all rows
     */
    public static CsvInput of(String input, CsvOptions options, Optional<ConditionNode> where) {
        PrunedFiles wanted = PrunedFiles.of(input, where, options.pathSpelling());
        List<CsvFile.Found> found = look(wanted.read(), options);
        List<String> columns =
                InputColumns.of(found.stream().map(CsvFile.Found::file).toList(), options.hasSameColumns());
        Map<InputFile, CsvFile> files = new LinkedHashMap<>();
        Findings findings = new Findings();
        Set<String> commaColumns =
                found.stream().flatMap(file -> file.file().commaColumns()).collect(Collectors.toSet());
        Set<String> dayFirstColumns =
                found.stream().flatMap(file -> file.file().dayFirstColumns()).collect(Collectors.toSet());
        for (CsvFile.Found file : found) {
            CsvFile csv = commaColumns.isEmpty() && dayFirstColumns.isEmpty()
                    ? file.file()
                    : file.file().withOtherFiles(commaColumns, dayFirstColumns);
            if (files.put(csv.file(), InputColumns.completed(csv, columns)) == null) {
                findings.add(file.file().file(), file.words(), file.isUsual());
            }
        }
        findings.log("csv " + input);
        List<FileSplit> splits = SplitPlan.of(
                found.stream().map(file -> body(file.file())).toList(),
                options.text().minPartitions(),
                options.text().minSplitBytes(),
                options.text().maxSplitBytes(),
                piece -> Objects.requireNonNull(files.get(piece.file())).text().isPlaced());
        return new CsvInput(input, wanted, options, files, columns, findings.line() + wanted.findings(""), splits);
    }

    static List<CsvFile.Found> look(List<FilePiece> files, CsvOptions options) {
        return TextDetector.look(files, options.text(), (file, head) -> CsvFile.find(file, head, options));
    }

    /**
     * Returns the input with the columns of pruned files too, because pruning must not change the rows. Unreadable
     * pruned files contribute none.
     */
    public CsvInput withAllColumns() {
        Map<StoredFile, List<String>> names = new ConcurrentHashMap<>();
        files.forEach((file, csv) -> add(names, file, csv));
        wanted.skipped().parallelStream().forEach(skipped -> {
            try {
                look(List.of(skipped), options)
                        .forEach(found -> add(names, found.file().file(), found.file()));
            } catch (EngineException e) {
                LoggerFactory.getLogger(CsvInput.class).debug("{} is skipped", skipped.name(), e);
            }
        });
        List<String> all = wanted.listed().stream()
                .flatMap(file -> names.getOrDefault(file.file().stored(), List.of()).stream())
                .distinct()
                .toList();
        Map<InputFile, CsvFile> completed = new LinkedHashMap<>();
        files.forEach((file, csv) -> completed.put(file, InputColumns.completed(csv, all)));
        return new CsvInput(input, wanted, options, completed, all, findings, splits);
    }

    private static void add(Map<StoredFile, List<String>> names, InputFile file, CsvFile csv) {
        names.merge(
                file.stored(),
                csv.header().names(),
                (one, other) -> Stream.concat(one.stream(), other.stream()).toList());
    }

    /** Returns the input with the columns that a mapper needs, which may exist only in pruned files. */
    CsvInput completedFor(CsvRowMapper<?> mapper) {
        try {
            check(mapper);
            return this;
        } catch (EngineException e) {
            if (wanted.skipped().isEmpty()) {
                throw e;
            }
            CsvInput completed = withAllColumns();
            completed.check(mapper);
            return completed;
        }
    }

    private static FilePiece body(CsvFile file) {
        FilePiece whole = file.text().piece();
        long end = Math.min(file.end(), whole.size());
        return file.text().isPlaced() ? whole.part(Math.min(file.header().bytes(), end), end) : whole;
    }

    String input() {
        return input;
    }

    CsvOptions options() {
        return options;
    }

    /** Returns the detection results, in one line. */
    String findings() {
        return findings;
    }

    List<CsvFile> csvFiles() {
        return List.copyOf(files.values());
    }

    List<FileSplit> splits() {
        return splits;
    }

    CsvFile file(FilePiece piece) {
        CsvFile file = files.get(piece.file());
        if (file == null) {
            throw new IllegalArgumentException(piece + " belongs to another input");
        }
        return file;
    }

    List<String> selected() {
        return wanted.selected();
    }

    boolean isPrunable() {
        return wanted.isPrunable();
    }

    List<StoredFile> protectedPaths() {
        return wanted.protectedPaths();
    }

    /** Returns all files, including pruned ones. */
    List<StoredFile> files() {
        return wanted.stored();
    }

    /** Returns the columns of all files, those of the first ones first; empty if none has any. */
    public List<String> columns() {
        return columns;
    }

    /** Checks that a mapper finds its columns in each file that has any. */
    void check(CsvRowMapper<?> mapper) {
        files.forEach((file, csv) -> {
            if (!csv.header().names().isEmpty()) {
                mapper.bind(csv, file.name());
            }
        });
    }

    /** Returns the extent of the row positions in each split. */
    long[] places() {
        return splits.stream()
                .mapToLong(split -> split.pieces().stream()
                        .mapToLong(piece -> file(piece).places(piece))
                        .sum())
                .toArray();
    }

    /** Returns whether a piece directly follows another in the same file. */
    static boolean follows(FilePiece piece, FilePiece next) {
        return next.file().equals(piece.file()) && next.start() == piece.end();
    }

    /** Returns the pieces that another piece of the same file follows. */
    List<FilePiece> followed() {
        List<FilePiece> all =
                splits.stream().flatMap(split -> split.pieces().stream()).toList();
        List<FilePiece> followed = new ArrayList<>();
        for (int i = 0; i + 1 < all.size(); i++) {
            if (follows(all.get(i), all.get(i + 1))) {
                followed.add(all.get(i));
            }
        }
        return followed;
    }
}
