package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.sql.Types;
import java.util.Set;

/**
 * The conversion of a column type's values to row properties. Only listed types are converted, so an unforeseen type is
 * read as text or rejected. The string form of a driver's object is used only where a program declares a string: for
 * DuckDB's nested types, and in {@link ColumnReader#stringReaderFor}.
 */
enum ColumnConversion {
    /** By the typed getter of its {@link ColumnKind}, or by a {@link VendorColumn}. */
    TYPED,
    /** An array whose elements are each read like a column of their type, because the driver would change some. */
    BY_ELEMENT,
    /** As the database's text. */
    TEXT,
    /** As the driver's object if that is a single value of the engine, and otherwise as the driver's text. */
    SCALAR_OR_TEXT,
    /** Has no text that the database could read again. */
    UNSUPPORTED;

    /** PostgreSQL's driver decodes these exactly, also in arrays. */
    private static final Set<String> POSTGRES_PLAIN = Set.of(
            "bool", "int2", "int4", "int8", "oid", "float4", "float8", "numeric", "text", "varchar", "bpchar", "bytea",
            "uuid");

    /** These are exact only when they are read one at a time. */
    private static final Set<String> POSTGRES_SINGLE =
            Set.of("date", "time", "timetz", "timestamp", "timestamptz", "money", "bit");

    /** The driver's names for integers with a sequence. */
    private static final Set<String> POSTGRES_SERIAL = Set.of("smallserial", "serial", "bigserial");

    /** All types of these databases have a text form. */
    private static final Set<Database> WITHOUT_STRUCTS =
            Set.of(Database.POSTGRESQL, Database.MYSQL, Database.MARIADB, Database.SQLITE);

    static ColumnConversion of(SqlColumn column, Database database) {
        String title = column.title();
        if (database == Database.POSTGRESQL) {
            if (column.type() == Types.ARRAY) {
                return POSTGRES_PLAIN.contains(column.elements().title()) ? TYPED : BY_ELEMENT;
            }
            boolean isListed = POSTGRES_PLAIN.contains(title)
                    || POSTGRES_SINGLE.contains(title)
                    || POSTGRES_SERIAL.contains(title);
            return isListed ? TYPED : TEXT;
        }
        if (column.kind() != ColumnKind.OTHER) {
            return TYPED;
        }
        if (column.type() == Types.STRUCT
                || column.type() == Types.REF
                || column.type() == Types.REF_CURSOR
                || (database == Database.DUCKDB && (title.startsWith("MAP(") || title.startsWith("STRUCT(")))) {
            return UNSUPPORTED;
        }
        return column.type() == Types.ARRAY ? TYPED : SCALAR_OR_TEXT;
    }

    /**
     * Returns whether maps, which have the driver's objects for unlisted types, must have an array's elements read one
     * at a time.
     */
    static boolean hasInexactElements(SqlColumn array, Database database) {
        return database == Database.POSTGRESQL
                && (POSTGRES_SINGLE.contains(array.elements().title()) || PostgresValues.isInterval(array.elements()));
    }

    /** Returns whether a database may have columns that are {@link #UNSUPPORTED}. */
    static boolean hasUnsupportedTypes(Database database) {
        return !WITHOUT_STRUCTS.contains(database);
    }

    /** Rejects a column that a property cannot be read from. A declared string gets the text of DuckDB's driver. */
    static void requireSupported(SqlColumn column, Database database, RecordField field) {
        if (database != Database.DUCKDB || field.type() != String.class) {
            requireSupported(column, database);
        }
    }

    /** Rejects a column for which no type can be derived. */
    static void requireSupported(SqlColumn column, Database database) {
        if (of(column, database) == UNSUPPORTED) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the type of " + column.describe()
                            + " is not supported; select its parts, or cast it to a string in the query");
        }
    }
}
