package io.evenkeel.internal.format.csv;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.file.BadRow;
import io.evenkeel.internal.exec.operator.Divisible;
import io.evenkeel.internal.exec.operator.InputSlice;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.scan.BatchedRows;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanRecords;
import io.evenkeel.internal.format.text.TextPiece;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The rows of one split. Confined to the task's thread; closes what it opened. */
final class CsvRecords<R> implements ScanRecords<R>, Divisible {

    private static final int REPORT_EVERY = 1 << 10;

    private static final String EMPTY_ROW =
            "; the row has no values at all: if a spreadsheet left such rows at the end of a table, use"
                    + " skipLastLines(…) with their number, or on the command line --skip-last";

    private final CsvOptions options;
    private final CsvRowMapper<R> mapper;
    private final BadRows badRows;
    private final LateDecimalCommas decimalCommas;
    private final int bufferBytes;
    private final TaskContext context;
    private Iterator<CsvPiece> pieces;
    private @Nullable OpenPiece<R> current;

    /** The extent of the row positions in the pieces already read. */
    private long before;

    /** The columnar reader; null if rows are read one by one. */
    private final @Nullable BatchedRows batches;

    /** The file of {@link #current}, and the scanner of its row ends for {@link #detach}, once that was called. */
    private @Nullable CsvFile currentFile;

    private @Nullable PlainRows rowEnds;

    private int unreported;
    private long reportedPosition;
    private long malformed;

    CsvRecords(
            CsvSplit split,
            CsvOptions options,
            CsvRowMapper<R> mapper,
            BadRows badRows,
            LateDecimalCommas decimalCommas,
            int bufferBytes,
            TaskContext context) {
        this.options = options;
        this.mapper = mapper;
        this.badRows = badRows;
        this.decimalCommas = decimalCommas;
        this.bufferBytes = bufferBytes;
        this.context = context;
        this.pieces = split.pieces().iterator();
        this.batches =
                mapper.newBatch().map(batch -> new BatchedRows(batch, context)).orElse(null);
    }

    /** A piece that is being read. */
    private record OpenPiece<R>(
            TextPiece text,
            CsvHeader header,
            CsvParser parser,
            CsvRowMapper.Bound<R> mapper,
            Optional<BoundColumns> columns) {

        OpenPiece(TextPiece text, CsvHeader header, CsvParser parser, CsvRowMapper.Bound<R> mapper) {
            this(text, header, parser, mapper, mapper.columns(parser, header));
        }

        int fields() {
            return header.own();
        }

        FilePiece piece() {
            return text.piece();
        }
    }

    @Override
    public @Nullable BatchedRows batches() {
        return batches;
    }

    @Override
    public boolean forEachRemaining(Sink<? super R> sink) throws Exception {
        if (batches != null) {
            @SuppressWarnings("unchecked") // the rows are records of the mapper's class
            Sink<Object> any = (Sink<Object>) sink;
            if (!batches.pushAllToColumnSink(any, this::fill)) {
                return false;
            }
        }
        for (OpenPiece<R> open = current(); open != null; open = current()) {
            while (advance(open)) {
                R row = row(open);
                if (row != null && !sink.accept(row)) {
                    return false;
                }
            }
            finish(open);
        }
        return true;
    }

    @Override
    public boolean canDetach() {
        return current != null;
    }

    /** Detaches the bytes of whole rows of the current file, which the slice parses and counts. */
    @Override
    public @Nullable InputSlice detach(long count, long maxBytes) throws Exception {
        List<Object> read = batches == null ? List.of() : batches.takeUndelivered();
        if (!read.isEmpty()) {
            return InputSlice.of(read);
        }
        OpenPiece<R> open = Objects.requireNonNull(current);
        CsvFile file = Objects.requireNonNull(currentFile);
        rowEnds = rowEnds != null
                ? rowEnds
                : open.parser().plainRows(open.fields()).orElse(null);
        report(open);
        CsvParser block;
        try {
            block = open.parser().detach(rowEnds, count, maxBytes, bufferBytes);
        } catch (IOException e) {
            throw open.piece().failed(open.parser().position(), e);
        }
        reportedPosition = open.parser().position();
        return block == null ? null : other -> slice(open.text(), file, block, other);
    }

    private Records<R> slice(TextPiece text, CsvFile file, CsvParser block, TaskContext other) {
        block.fix(file.fixed());
        block.checkDecimalMarksWith(decimalCommas);
        CsvRecords<R> slice =
                new CsvRecords<>(new CsvSplit(List.of()), options, mapper, badRows, decimalCommas, bufferBytes, other);
        slice.current = new OpenPiece<>(
                text, file.header(), block, mapper.bind(file, text.piece().name()));
        slice.reportedPosition = block.position();
        return slice;
    }

    /** Reads as many rows as there is room for; returns false at the end. */
    private boolean fill(ScanBatch rows) throws IOException {
        for (OpenPiece<R> open = current(); open != null; open = current()) {
            while (rows.room() > 0 && readOn(open, rows)) {}
            if (rows.room() == 0) {
                return true;
            }
            finish(open);
        }
        return false;
    }

    /** Reads some rows of a piece; returns false at its end. */
    private boolean readOn(OpenPiece<R> open, ScanBatch rows) throws IOException {
        int plain = open.columns().isPresent() ? open.columns().get().read(rows) : 0;
        unreported += plain;
        if (unreported >= REPORT_EVERY) {
            report(open);
            context.checkCancelled();
        }
        if (plain > 0) {
            return true;
        }
        if (!advance(open)) {
            return false;
        }
        R row = row(open);
        if (row != null) {
            rows.add(row);
        }
        return true;
    }

    private static boolean advance(OpenPiece<?> open) {
        try {
            return open.parser().advance();
        } catch (IOException e) {
            throw open.piece().failed(open.parser().position(), e);
        }
    }

    /** Returns the current row; null if it is blank, or bad and skipped. */
    private @Nullable R row(OpenPiece<R> open) {
        CsvParser parser = open.parser();
        if (parser.fields() != open.fields() && parser.isBlank()) {
            return null;
        }
        if (++unreported >= REPORT_EVERY) {
            report(open);
            context.checkCancelled();
        }
        Optional<String> problem = parser.problem(open.fields());
        if (problem.isPresent()) {
            return bad(open, "", parser.excerpt(), problem.get());
        }
        if (open.header().isRepeatedBy(parser)) {
            return bad(open, "", parser.excerpt(), CsvHeader.REPEATED);
        }
        long repaired = parser.repaired();
        try {
            R row = open.mapper().make(parser);
            malformed += parser.repaired() > repaired ? 1 : 0;
            return row;
        } catch (BadFieldException e) {
            if (!e.isSkippable()) {
                throw new EngineException(
                        ErrorCode.MALFORMED_INPUT, open.piece().name() + ": line " + parser.line() + ": " + e.reason());
            }
            return bad(open, e.column(), e.value(), e.reason() + (parser.isEmpty() ? EMPTY_ROW : ""));
        }
    }

    private @Nullable R bad(OpenPiece<R> open, String column, String value, String reason) {
        badRows.take(new BadRow(open.piece().name(), "line " + open.parser().line(), column, value, reason));
        malformed++;
        return null;
    }

    /** Returns the current piece; null after the last one. */
    private @Nullable OpenPiece<R> current() {
        while (current == null && pieces.hasNext()) {
            CsvPiece piece = pieces.next();
            if (!piece.file().header().names().isEmpty()) {
                context.checkCancelled();
                current = open(piece);
                currentFile = piece.file();
                rowEnds = null;
                reportedPosition = current.parser().position();
            }
        }
        return current;
    }

    private OpenPiece<R> open(CsvPiece opened) {
        FilePiece piece = opened.piece();
        CsvFile file = opened.file();
        piece.requireUnchanged();
        CsvParser parser = null;
        try {
            boolean isPlaced = file.text().isPlaced();
            parser = new CsvParser(
                    piece.name(),
                    file.open(piece.start(), options, bufferBytes),
                    isPlaced ? piece.start() : 0,
                    isPlaced ? piece.end() : file.end(),
                    isPlaced ? opened.line() : 1,
                    file.dialect(),
                    options,
                    bufferBytes);
            parser.fix(file.fixed());
            decimalCommas.startFile(file);
            parser.checkDecimalMarksWith(decimalCommas);
            if (isPlaced) {
                parser.skipToRow(opened.before());
            } else {
                parser.skip(file.header().bytes(), file.header().lines());
            }
            CsvRowMapper.Bound<R> bound = mapper.bind(file, piece.name());
            return new OpenPiece<>(new TextPiece(piece, file.dialect().text()), file.header(), parser, bound);
        } catch (IOException e) {
            EngineException failure = piece.failed(piece.start(), e);
            if (parser != null) {
                Closing.after(failure, parser);
            }
            throw failure;
        } catch (RuntimeException e) {
            if (parser != null) {
                Closing.after(e, parser);
            }
            throw e;
        }
    }

    private void finish(OpenPiece<R> open) throws IOException {
        report(open);
        open.piece().requireUnchanged();
        before += open.text().places();
        current = null;
        open.parser().close();
    }

    private void report(OpenPiece<?> open) {
        long position = open.parser().position();
        context.counters().addRead(unreported, position - reportedPosition);
        context.counters().addMalformedInputs(malformed);
        unreported = 0;
        malformed = 0;
        reportedPosition = position;
    }

    @Override
    public long place() {
        OpenPiece<R> open = Objects.requireNonNull(current, "there is no row");
        return before
                + open.parser().position()
                - (open.text().isPlaced() ? open.piece().start() : 0);
    }

    @Override
    public void close() throws IOException {
        OpenPiece<R> open = current;
        pieces = Collections.emptyIterator();
        current = null;
        if (open != null) {
            report(open);
            open.parser().close();
        }
    }
}
