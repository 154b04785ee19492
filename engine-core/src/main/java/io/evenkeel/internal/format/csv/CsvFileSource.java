package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.codec.Shareable;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.format.file.FileSplit;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The rows of CSV files. The input is fixed when the source is created, as for text. Files are split anywhere, even
 * inside quotes: before the first job, {@link #scan} scans the pieces of split files in parallel, and {@link #settle}
 * derives the parser state at each boundary. Thread-safe; the splits stay at the driver.
 */
public final class CsvFileSource<R> implements FileSource<R>, Shareable {

    private final String input;
    private final CsvOptions options;
    private final CsvRowMapper<R> mapper;
    private final BadRows badRows;
    private final int partitions;
    private final long inputBytes;
    private final int bufferBytes;
    private final String findings;
    private final transient @Nullable CsvInput files;
    /** Set once, to an immutable list: the first result wins. */
    private final transient AtomicReference<List<CsvSplit>> settled = new AtomicReference<>();

    private CsvFileSource(CsvInput files, CsvRowMapper<R> mapper, BadRows badRows, int bufferBytes) {
        this.input = files.input();
        this.options = files.options();
        this.mapper = mapper;
        this.badRows = badRows;
        this.bufferBytes = bufferBytes;
        this.files = files;
        this.findings = files.findings();
        this.partitions = files.splits().size();
        this.inputBytes = files.splits().stream()
                .flatMap(split -> split.pieces().stream())
                .mapToLong(FilePiece::length)
                .sum();
    }

    /**
     * Returns the source for an input.
     *
     * @throws io.evenkeel.error.EngineException if a file lacks a column
     */
    public static <R> CsvFileSource<R> of(CsvInput files, CsvRowMapper<R> mapper, BadRows badRows) {
        return of(files, mapper, badRows, 1 << 17);
    }

    /** Returns the source with the given read buffer size. */
    static <R> CsvFileSource<R> of(CsvInput files, CsvRowMapper<R> mapper, BadRows badRows, int bufferBytes) {
        return new CsvFileSource<>(files.completedFor(mapper), mapper, badRows, bufferBytes);
    }

    @Override
    public String describe() {
        return "csv " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return mapper.rowClass().filter(ScanLayout::canCheckDecimals).map(RowClass::type);
    }

    @Override
    public Optional<Class<?>> recordClass() {
        return mapper.rowClass().filter(RowClass::isPlainRecord).map(RowClass::type);
    }

    @Override
    public boolean updatesAccumulators() {
        return badRows.isCollected();
    }

    @Override
    public Optional<RowClass> rowClass() {
        return mapper.rowClass();
    }

    @Override
    public int partitions() {
        return partitions;
    }

    private CsvInput driverFiles() {
        if (files == null) {
            throw new IllegalStateException("the files of " + describe() + " are only available on the driver");
        }
        return files;
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(driverFiles().places());
    }

    @Override
    public List<StoredFile> protectedPaths() {
        return driverFiles().protectedPaths();
    }

    @Override
    public List<StoredFile> files() {
        return driverFiles().files();
    }

    /** Returns the scan that must complete before {@link #split} can be called; empty if none is needed. */
    public Optional<RowSource<PieceScan>> scan() {
        List<FilePiece> unknown = driverFiles().followed();
        if (unknown.isEmpty() || settled.get() != null) {
            return Optional.empty();
        }
        return Optional.of(new CsvScan(
                input,
                unknown.stream()
                        .map(piece -> new CsvScan.Unseen(
                                piece, driverFiles().file(piece).dialect()))
                        .toList()));
    }

    /**
     * Accepts the result of {@link #scan}. The first result wins; later ones are equal.
     *
     * @param scans the rows of its partitions, in order
     */
    public void settle(List<PieceScan> scans) {
        settled.compareAndSet(null, place(scans));
    }

    private List<CsvSplit> place(List<PieceScan> scans) {
        Iterator<PieceScan> seen = scans.iterator();
        List<CsvSplit> splits = new ArrayList<>();
        CsvPiece previous = null;
        for (FileSplit split : driverFiles().splits()) {
            List<CsvPiece> pieces = new ArrayList<>();
            for (FilePiece piece : split.pieces()) {
                previous = previous != null && CsvInput.follows(previous.piece(), piece)
                        ? CsvPiece.behind(previous, seen.next(), piece)
                        : CsvPiece.first(piece, driverFiles().file(piece));
                pieces.add(previous);
            }
            splits.add(new CsvSplit(pieces));
        }
        return splits;
    }

    @Override
    public long[] boundaries() {
        return driverFiles().places();
    }

    @Override
    public List<String> selectedParts() {
        return driverFiles().selected();
    }

    @Override
    public boolean hasStableSplits() {
        return !driverFiles().isPrunable();
    }

    @Override
    public Serializable split(int partition) {
        List<CsvSplit> known = settled.get();
        if (known == null) {
            known = place(List.of());
            settled.compareAndSet(null, known);
        }
        return known.get(partition);
    }

    @Override
    public double shareOf(Serializable split) {
        return new FileSplit(((CsvSplit) split)
                        .pieces().stream().map(CsvPiece::piece).toList())
                .compressedShareOf(inputBytes);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        Optional<ConditionNode> where =
                mapper instanceof FilteredRowMapper<R> filtered ? Optional.of(filtered.where()) : Optional.empty();
        LateDecimalCommas commas = new LateDecimalCommas(
                options,
                () -> PrunedFiles.of(input, where, options.pathSpelling()).read());
        return new CsvRecords<>((CsvSplit) split, options, mapper, badRows, commas, bufferBytes, context);
    }
}
