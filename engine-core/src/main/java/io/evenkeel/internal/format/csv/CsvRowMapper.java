package io.evenkeel.internal.format.csv;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.format.text.ValueSpelling;
import java.io.Serializable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What becomes of the fields of a row. Immutable; travels with the stage. */
public sealed interface CsvRowMapper<R> extends Serializable
        permits FilteredRowMapper, CsvListMapper, CsvMapMapper, CsvRecordMapper {

    /**
     * Finds its columns in a file.
     *
     * @param file whose columns there are
     * @param name what it is called in messages
     * @throws EngineException if the file lacks a column
     */
    Bound<R> bind(CsvFile file, String name);

    /** The column of a file that a name in a condition stands for. */
    default String columnOf(String name, CsvFile file) {
        return name;
    }

    /** Returns whether a name in a condition stands for a {@code String} component. */
    default boolean isStringComponent(String name) {
        return false;
    }

    /** The same for the files of one header. Confined to one thread. */
    abstract class Bound<R> {

        Bound() {}

        /**
         * Makes a row of the one that the parser stands at, which has as many fields as there are columns; null if it is not
         * wanted.
         */
        abstract @Nullable R make(CsvParser parser) throws BadFieldException;

        /** Checks the numbers and dates of a row that is not wanted, whose notation may contradict that of wanted rows. */
        abstract void checkSkipped(CsvParser parser);

        /** How the numbers and dates of a column are written, by its index. */
        abstract ValueSpelling spelling(int column);

        /** What puts plain rows of a parser into columns; none if rows go one by one. */
        Optional<BoundColumns> columns(CsvParser parser, CsvHeader header) {
            return Optional.empty();
        }
    }
}
