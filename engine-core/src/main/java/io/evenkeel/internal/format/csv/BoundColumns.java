package io.evenkeel.internal.format.csv;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.evenkeel.error.EngineException;
import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.format.scan.BatchPredicate;
import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.scan.TextColumnParser;
import io.evenkeel.internal.format.scan.TextColumnParser.Notation;
import io.evenkeel.internal.format.scan.ValueParser;
import io.evenkeel.internal.record.RowCreationException;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the fields of plain rows into record columns, one column at a time. A field in an unusual notation is read by
 * {@link BoundRecord}; if that rejects it, the row is left to the row-wise path. Confined to one thread.
 */
final class BoundColumns {

    private final BoundRecord<?> fields;
    private final CsvParser parser;
    private final PlainRows rows;

    private final HeaderLine headerLine;

    private final Slices slices = new Slices(Slices.MAX_ROWS);
    private final TextColumnParser[] columns;
    private @Nullable InferredRows<?> inferred;
    private @Nullable BatchPredicate predicate;

    /** The number of rows to scan next: few if an unusual row is likely to waste the work on more. */
    private int reach = Slices.MAX_ROWS;

    BoundColumns(BoundRecord<?> fields, CsvParser parser, PlainRows rows, CsvHeader header) {
        this.fields = fields;
        this.parser = parser;
        this.rows = rows;
        this.headerLine = header.line();
        this.columns = new TextColumnParser[fields.components()];
        Arrays.setAll(columns, this::column);
    }

    /** Makes it stop before rows that contradict an inferred schema, and returns it. */
    @CanIgnoreReturnValue
    BoundColumns checkedBy(InferredRows<?> schema) {
        inferred = schema;
        return this;
    }

    /** Makes the batch drop the rows that it reads if they fail a test, and returns it. */
    BoundColumns filteredBy(BatchPredicate test) {
        predicate = test;
        return this;
    }

    /** Returns the index of a component's field; negative if there is none. */
    int place(int component) {
        return fields.place(component);
    }

    private TextColumnParser column(int component) {
        Notation notation = parser.hasNumberForNothing()
                ? Notation.NONE
                : fields.isUsual(component) ? Notation.ALL : Notation.WHOLE;
        return new TextColumnParser(
                slices,
                this::unquote,
                row -> parseSlowly(component, row),
                fields.commonParser(component),
                isConverted(component) ? Object.class : fields.type(component),
                fields.components(),
                notation);
    }

    /** Such a component is a column of objects that may be mutable, so rows must not share them. */
    private boolean isConverted(int component) {
        return !fields.property(component).mapping().isIdentity();
    }

    private void unquote(Slices texts, int count) {
        parser.markNothing(texts, count);
        rows.unquote(count, texts);
    }

    /** Reads plain rows while there is room, and returns their number. The parser is positioned after them. */
    int read(ScanBatch into) throws IOException {
        into.select(predicate);
        parser.find(rows, Math.min(reach, into.room()));
        int count = headerLine.rowsBefore(rows);
        count = inferred == null ? count : inferred.beforeRejected(parser, rows, count);
        for (int component = 0; component < fields.components() && count > 0; component++) {
            count = read(component, into, count);
        }
        count = into.added(count);
        reach = Math.max(2 * count + 1, reach / 2);
        parser.leave(rows, count);
        return count;
    }

    /** Validates the encoding of a pruned column, and returns the number of leading valid rows. */
    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private int checkTexts(int component, int place, int count) {
        for (int row = 0; row < count; row++) {
            if (!Utf8Strings.isAscii(rows.bytes(), rows.start(place, row), rows.end(place, row))
                    && parseSlowly(component, row) == ValueParser.REJECTED) {
                return row;
            }
        }
        return count;
    }

    /** Reads one component of the rows, and returns the number of rows that it could read. */
    private int read(int component, ScanBatch into, int count) {
        int place = fields.place(component);
        boolean isWanted = into.isWanted(component);
        boolean isText = fields.type(component) == String.class;
        if (place < 0 || parser.isFixed(place)) {
            return fill(component, into, count);
        } else if (isText && !isWanted) {
            return rows.isAscii() ? count : checkTexts(component, place, count);
        }
        ComponentWriter column = into.column(component);
        rows.slice(place, count, slices);
        if (columns[component].parsesNumbers(column)) {
            rows.unquote(count, slices);
        }
        return isWanted
                ? columns[component].read(column, into.size(), count)
                : columns[component].check(column, into.size(), count);
    }

    /** Fills a column with a constant: a partition value from the file's path, or null. */
    @SuppressWarnings("ReferenceEquality") // compared with a singleton
    private int fill(int component, ScanBatch into, int count) {
        Object value = parseSlowly(component, 0);
        if (value == ValueParser.REJECTED) {
            return 0;
        } else if (into.isWanted(component) && isConverted(component)) {
            for (int row = 0; row < count; row++) {
                into.column(component).set(into.size() + row, parseSlowly(component, 0));
            }
        } else if (into.isWanted(component)) {
            into.column(component).repeat(value, into.size(), count);
        }
        return count;
    }

    /**
     * Returns the value that {@link BoundRecord} reads; {@link ValueParser#REJECTED} if it rejects or repairs the field.
     */
    private @Nullable Object parseSlowly(int component, int row) {
        parser.standAt(rows, row, fields.place(component));
        long repaired = parser.repaired();
        try {
            Object value = fields.property(component).fromStored(fields.value(component, parser));
            return parser.repaired() == repaired ? value : ValueParser.REJECTED;
        } catch (BadFieldException | RowCreationException | EngineException e) {
            return ValueParser.REJECTED; // the row is read again, which reports the reason
        }
    }
}
