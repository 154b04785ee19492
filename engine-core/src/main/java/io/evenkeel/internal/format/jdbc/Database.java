package io.evenkeel.internal.format.jdbc;

import static io.evenkeel.internal.format.jdbc.Database.Trait.ADAPTIVE_FETCH;
import static io.evenkeel.internal.format.jdbc.Database.Trait.BATCHES_CHANGE_TIMES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.BOOLEAN_IS_INTEGER;
import static io.evenkeel.internal.format.jdbc.Database.Trait.DIGITS_IN_PRECISION;
import static io.evenkeel.internal.format.jdbc.Database.Trait.DIGITS_IN_SCALE;
import static io.evenkeel.internal.format.jdbc.Database.Trait.DROPS_SLOW_READERS;
import static io.evenkeel.internal.format.jdbc.Database.Trait.EMPTY_TEXT_IS_NULL;
import static io.evenkeel.internal.format.jdbc.Database.Trait.EXACT_RESULT_TYPES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.KEEPS_SENDING;
import static io.evenkeel.internal.format.jdbc.Database.Trait.NUMBERS_BECOME_TIMES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.QUESTION_MARK_OPERATORS;
import static io.evenkeel.internal.format.jdbc.Database.Trait.RENAMES_DUPLICATES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.SHIFTS_AROUND_CLOCK_CHANGES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.SHIFTS_SKIPPED_TIMES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TABLES_WITHOUT_TRANSACTIONS;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TABLE_NAMES_ARE_FILES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TEXT_FOR_ANY_TYPE;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TIMESTAMP_IS_MOMENT;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TIMES_AS_TEXT;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TIME_IS_DURATION;
import static io.evenkeel.internal.format.jdbc.Database.Trait.TYPES_OF_VALUES;
import static io.evenkeel.internal.format.jdbc.Database.Trait.UTF8_STRINGS;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Set;

/**
 * The differences between databases and their drivers, one constant each. An unlisted database is assumed to follow the
 * JDBC specification.
 *
 * <p>Each constant starts with the prefix of the product and driver names, and the fetch size that keeps the driver
 * from holding all rows of a query in memory.
 */
enum Database {
    H2("H2", 1_000, DIGITS_IN_SCALE),
    HSQLDB("HSQL", 1_000, DIGITS_IN_SCALE, TIMES_AS_TEXT),
    DERBY("Apache Derby", 1_000, DIGITS_IN_SCALE, BATCHES_CHANGE_TIMES),
    SQLITE("SQLite", 1_000, TYPES_OF_VALUES, RENAMES_DUPLICATES, UTF8_STRINGS),
    POSTGRESQL(
            "PostgreSQL", 4, DIGITS_IN_SCALE, TEXT_FOR_ANY_TYPE, QUESTION_MARK_OPERATORS, ADAPTIVE_FETCH, UTF8_STRINGS),
    /** The server streams rows unasked, so a small fetch size costs no round trips. */
    MARIADB(
            "MariaDB",
            4,
            DIGITS_IN_SCALE,
            KEEPS_SENDING,
            TIMESTAMP_IS_MOMENT,
            TABLES_WITHOUT_TRANSACTIONS,
            TABLE_NAMES_ARE_FILES,
            TIME_IS_DURATION,
            BOOLEAN_IS_INTEGER,
            SHIFTS_SKIPPED_TIMES,
            DROPS_SLOW_READERS,
            NUMBERS_BECOME_TIMES,
            UTF8_STRINGS),
    /** Its driver ignores any other fetch size, unless the URL sets {@code useCursorFetch}. */
    MYSQL(
            "MySQL",
            Integer.MIN_VALUE,
            DIGITS_IN_PRECISION,
            KEEPS_SENDING,
            TIMESTAMP_IS_MOMENT,
            TABLES_WITHOUT_TRANSACTIONS,
            TABLE_NAMES_ARE_FILES,
            TIME_IS_DURATION,
            BOOLEAN_IS_INTEGER,
            NUMBERS_BECOME_TIMES,
            UTF8_STRINGS),
    SQL_SERVER("Microsoft", 1_000, DIGITS_IN_SCALE, KEEPS_SENDING),
    ORACLE("Oracle", 1_000, DIGITS_IN_SCALE, EMPTY_TEXT_IS_NULL),
    DUCKDB("DuckDB", 1_000, EXACT_RESULT_TYPES, RENAMES_DUPLICATES, SHIFTS_AROUND_CLOCK_CHANGES, UTF8_STRINGS),
    OTHER("", 1_000);

    /** A behaviour that only some databases have. */
    enum Trait {
        /** The scale of a time in the metadata is its number of fractional digits. */
        DIGITS_IN_SCALE,
        /** That number can only be derived from the precision, which counts characters. */
        DIGITS_IN_PRECISION,
        /**
         * The server sends all rows of a query even if the client does not read them, and closing the result waits for
         * the last.
         */
        KEEPS_SENDING,
        /** A string is accepted for a column of any type, such as JSON or an enum, if it is sent untyped. */
        TEXT_FOR_ANY_TYPE,
        /** A {@code TIMESTAMP} is an instant, which a session sees in its time zone; {@code DATETIME} has no zone. */
        TIMESTAMP_IS_MOMENT,
        /**
         * The driver accepts {@code java.time} values, but changes those before 1582 unless they are sent as strings.
         */
        TIMES_AS_TEXT,
        /**
         * Times are right only in rows that are sent one by one: in a batch they are converted through
         * {@code java.sql}.
         */
        BATCHES_CHANGE_TIMES,
        /** Values have types, columns only an affinity: times are strings, and numbers 64 bits at most. */
        TYPES_OF_VALUES,
        /** A subquery's duplicate labels get a suffix, as in {@code id:1} or {@code id_1}. */
        RENAMES_DUPLICATES,
        /** A server may be configured to create non-transactional tables, unless their engine is specified. */
        TABLES_WITHOUT_TRANSACTIONS,
        /** Whether the case of a table's name matters depends on the server's file system, not on quotes. */
        TABLE_NAMES_ARE_FILES,
        /** A {@code TIME} may be negative or longer than a day. */
        TIME_IS_DURATION,
        /** The driver reports {@code TINYINT(1)} as a boolean, though it holds any small integer. */
        BOOLEAN_IS_INTEGER,
        /** The driver shifts a {@code DATETIME} that daylight saving time skips in the JVM's zone, unless it is given a calendar. */
        SHIFTS_SKIPPED_TIMES,
        /** The driver shifts instants, and timestamps in arrays, that are within hours of a clock change in the JVM's zone. */
        SHIFTS_AROUND_CLOCK_CHANGES,
        /** The server closes a connection whose reader pauses for {@code net_write_timeout}, which the driver leaves at a minute. */
        DROPS_SLOW_READERS,
        /** Some operators contain a question mark, which a prepared statement would take for a parameter. */
        QUESTION_MARK_OPERATORS,
        /** Each fetch is a round trip, and its size can be changed while the result is read. */
        ADAPTIVE_FETCH,
        /** Every result column has an exact type, also an expression. The driver does not name the table of a column. */
        EXACT_RESULT_TYPES,
        /** A number that is compared with a time is converted to one, out of order: 69 is the year 2069, and 70 is 1970. */
        NUMBERS_BECOME_TIMES,
        /** The driver encodes strings in UTF-8, and replaces an unpaired surrogate without an error. */
        UTF8_STRINGS,
        /** An empty string is stored as null. */
        EMPTY_TEXT_IS_NULL
    }

    private final String name;
    private final int fetchRows;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of returns an immutable set
    private final Set<Trait> traits;

    Database(String name, int fetchRows, Trait... traits) {
        this.name = name;
        this.fetchRows = fetchRows;
        this.traits = Set.of(traits);
    }

    /**
     * Returns the database of a connection. The driver's name has precedence: some drivers connect to other vendors'
     * databases.
     */
    static Database of(Connection connection) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        Database byDriver = named(metadata.getDriverName());
        return byDriver == OTHER ? named(metadata.getDatabaseProductName()) : byDriver;
    }

    private static Database named(String title) {
        for (Database database : values()) {
            if (title.startsWith(database.name)) {
                return database;
            }
        }
        return OTHER;
    }

    /** Returns the argument for {@link java.sql.Statement#setFetchSize}; auto-commit must be off. */
    int fetchRows() {
        return fetchRows;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /**
     * Returns whether the driver exchanges the documents of a column as UTF-8 bytes, and would store a string as a JSON
     * string.
     */
    boolean isBinaryJson(SqlColumn column) {
        return this == H2 && column.title().equals("JSON");
    }
}
