package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.text.ValueSpelling;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Maps the fields of a CSV row to a row object. Immutable; travels with the stage. */
public sealed interface CsvRowMapper<R> extends Serializable
        permits FilteredRowMapper, CsvListMapper, CsvMapMapper, CsvRecordMapper {

    /**
     * Finds its columns in a file.
     *
     * @param file whose columns there are
     * @param name the file's name for messages
     * @throws EngineException if the file lacks a column
     */
    Bound<R> bind(CsvFile file, String name);

    /** Returns the file's column that a name in a predicate refers to. */
    default String columnOf(String name, CsvFile file) {
        return name;
    }

    /** Returns the class of the rows, if they are records. */
    default Optional<RowClass> rowClass() {
        return Optional.empty();
    }

    /** Returns the component that a name in a predicate refers to. */
    default OptionalInt componentOf(String name) {
        return OptionalInt.empty();
    }

    /** Returns the empty batch into which the rows are read; empty if they are read one by one. */
    default Optional<ScanBatch> newBatch() {
        return rowClass().flatMap(ScanBatch::ofText);
    }

    /** Returns whether a name in a predicate refers to a {@code String} component. */
    default boolean isStringComponent(String name) {
        return false;
    }

    /** A mapper bound to the files of one header. Confined to one thread. */
    abstract class Bound<R> {

        Bound() {}

        /**
         * Returns the object for the parser's current row, which has a field for each column; null if it is filtered
         * out.
         */
        abstract @Nullable R make(CsvParser parser) throws BadFieldException;

        /**
         * Checks the numbers and dates of a filtered-out row, whose notation may contradict that of the selected rows.
         */
        abstract void checkSkipped(CsvParser parser);

        /** Returns the notation of a column's numbers and dates, by its index. */
        abstract ValueSpelling spelling(int column);

        /** Returns the columnar decoder for a parser's plain rows; empty if rows are read one by one. */
        Optional<BoundColumns> columns(CsvParser parser, CsvHeader header) {
            return Optional.empty();
        }
    }
}
