package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A column of a query or of a table. Immutable.
 *
 * @param name as the database has it
 * @param type of {@link Types}, or one of the driver's own; {@link Types#NULL} where it is not known
 * @param title the database's name of the type
 * @param secondDigits the fractional digits of a time, if known
 */
record SqlColumn(String name, int type, String title, ColumnKind kind, int secondDigits, boolean isNullable)
        implements Serializable {

    /** The maximum number of fractional digits. */
    static final int NANOSECONDS = 9;

    /** The width up to and including the decimal point, for a time of day and for a duration. */
    private static final int CLOCK_WIDTH = "23:59:59.".length();

    private static final int DURATION_WIDTH = "-838:59:59.".length();
    private static final int TIMESTAMP_WIDTH = "2026-01-31 23:59:59.".length();

    /** Returns the columns of a query, in order. */
    static List<SqlColumn> of(ResultSetMetaData metadata, Database database) throws SQLException {
        List<SqlColumn> columns = new ArrayList<>();
        for (int i = 1; i <= metadata.getColumnCount(); i++) {
            int type = metadata.getColumnType(i);
            int digits = NANOSECONDS;
            if (database.has(Trait.DIGITS_IN_SCALE)) {
                digits = metadata.getScale(i);
            } else if (database.has(Trait.DIGITS_IN_PRECISION)) {
                digits = metadata.getPrecision(i) - (type == Types.TIME ? DURATION_WIDTH : TIMESTAMP_WIDTH);
            }
            columns.add(of(
                    metadata.getColumnLabel(i),
                    type,
                    metadata.getColumnTypeName(i),
                    digits,
                    metadata.isNullable(i) != ResultSetMetaData.columnNoNulls,
                    database));
        }
        return columns;
    }

    /** Returns the column that a row of {@link DatabaseMetaData#getColumns} describes. */
    static SqlColumn ofCatalog(ResultSet described, Database database) throws SQLException {
        int type = described.getInt("DATA_TYPE");
        int digits = described.getInt("DECIMAL_DIGITS");
        if (database == Database.OTHER || database == Database.DUCKDB) {
            digits = NANOSECONDS;
        } else if (described.wasNull() || database.has(Trait.DIGITS_IN_PRECISION)) {
            int clock = database == Database.MARIADB ? DURATION_WIDTH : CLOCK_WIDTH;
            digits = described.getInt("COLUMN_SIZE") - (type == Types.TIME ? clock : TIMESTAMP_WIDTH);
        }
        return of(
                described.getString("COLUMN_NAME"),
                type,
                described.getString("TYPE_NAME"),
                digits,
                described.getInt("NULLABLE") != DatabaseMetaData.columnNoNulls,
                database);
    }

    private static SqlColumn of(
            String name, int type, @Nullable String title, int digits, boolean isNullable, Database database) {
        String known = String.valueOf(title);
        int secondDigits = Math.max(0, Math.min(NANOSECONDS, digits));
        return new SqlColumn(name, type, known, ColumnKind.of(type, known, database), secondDigits, isNullable);
    }

    /** Returns the same column under another name. */
    SqlColumn withName(String label) {
        return new SqlColumn(label, type, title, kind, secondDigits, isNullable);
    }

    /** Describes the elements of an array column by the name of its type, such as {@code TIMESTAMP ARRAY}. */
    SqlColumn elements() {
        if (title.startsWith("_")) {
            return PostgresValues.elementsOf(this);
        }
        String element = title.toUpperCase(Locale.ROOT).replaceAll("\\(\\d+\\)| ARRAY|\\[\\d*]", "");
        ColumnKind elementKind = switch (element) {
            case "DATE" -> ColumnKind.DATE;
            case "TIME" -> ColumnKind.TIME;
            case "TIMESTAMP" -> ColumnKind.TIMESTAMP;
            case "TIMESTAMP WITH TIME ZONE" -> ColumnKind.MOMENT;
            default -> element.contains("CHAR") ? ColumnKind.TEXT : ColumnKind.OTHER;
        };
        return new SqlColumn(name, Types.OTHER, element, elementKind, NANOSECONDS, true);
    }

    /** Returns a column of which only the name is known. */
    static SqlColumn unknown(String name) {
        return new SqlColumn(name, Types.NULL, "of unknown type", ColumnKind.OTHER, NANOSECONDS, true);
    }

    /**
     * Returns the indexes of the columns that the components of a record class stand for.
     *
     * @param owner what has the columns, for messages: {@code the query gives}
     * @throws EngineException if there is none for a component, or more than one
     */
    static int[] find(RowClass type, List<SqlColumn> columns, String owner) {
        try {
            return RecordColumns.of(type)
                    .find(columns.stream().map(SqlColumn::name).toList());
        } catch (IllegalArgumentException e) {
            throw new EngineException(ErrorCode.INVALID_ARGUMENT, owner + " " + e.getMessage(), e);
        }
    }

    /** Rejects a column that shares its name with another one of the query, as after {@code select *} of a join. */
    void requireUniqueIn(List<SqlColumn> columns) {
        if (columns.stream().filter(other -> other.name.equals(name)).count() > 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the query returns several columns named '" + name
                            + "'; select only one of them, or rename them with AS");
        }
    }

    /** Returns whether it is declared as a string column. */
    boolean isText() {
        return isPadded() || type == Types.VARCHAR || type == Types.CLOB;
    }

    /** Returns whether its strings are padded with spaces; some databases strip them again. */
    boolean isPadded() {
        return type == Types.CHAR || type == Types.NCHAR;
    }

    /** For messages. */
    String describe() {
        return "column '" + name + "' (" + title + ")";
    }
}
