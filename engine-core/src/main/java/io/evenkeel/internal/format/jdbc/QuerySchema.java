package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Schema;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Derives the schema of a query's result from what the driver reports. Stateless. */
public final class QuerySchema {

    private QuerySchema() {}

    /** Returns the schema. The query runs, for one row, only if the driver cannot describe it otherwise. */
    public static Schema of(ConnectionFactory connections, String query) {
        return QueryColumns.describe(connections, query, QuerySchema::of)
                .orElseGet(() -> byRunning(connections, query));
    }

    private static Schema byRunning(ConnectionFactory connections, String query) {
        try (Connection connection = connections.open();
                Statement statement = connection.createStatement()) {
            Database database = Database.of(connection);
            statement.setMaxRows(1);
            String sql = database.has(Database.Trait.QUESTION_MARK_OPERATORS) ? KeyRange.where(query, "1 = 0") : query;
            try (ResultSet result = statement.executeQuery(sql)) {
                return of(result.getMetaData(), database);
            }
        } catch (SQLException e) {
            throw JdbcFailures.of("the query " + query, e);
        }
    }

    private static Schema of(ResultSetMetaData described, Database database) throws SQLException {
        List<SqlColumn> columns = SqlColumn.of(described, database);
        List<Schema.Column> typed = new ArrayList<>();
        for (SqlColumn column : columns) {
            column.requireUniqueIn(columns);
            ColumnConversion.requireSupported(column, database);
            int place = typed.size() + 1;
            boolean hasManyBits = column.type() == Types.BIT && described.getPrecision(place) >= Integer.SIZE;
            Optional<VendorColumn> vendor = hasManyBits ? Optional.empty() : VendorColumn.of(column, place, database);
            typed.add(new Schema.Column(
                    column.name(),
                    vendor.isPresent() ? typeOf(vendor.get()) : typeOf(column, described, place, database)));
        }
        return Schema.of(typed);
    }

    private static ColumnType typeOf(VendorColumn column) {
        return switch (column.type()) {
            case MONEY -> ColumnType.DECIMAL;
            case INTERVAL -> ColumnType.STRING;
            case TIME_WITH_OFFSET -> ColumnType.of(OffsetTime.class);
            case TIME_OR_DURATION -> ColumnType.of(LocalTime.class);
            case BOOLEAN_OR_INTEGER -> ColumnType.INT;
            case YEAR -> ColumnType.of(Year.class);
        };
    }

    private static ColumnType typeOf(SqlColumn column, ResultSetMetaData described, int place, Database database)
            throws SQLException {
        if (ColumnConversion.of(column, database) == ColumnConversion.TEXT) {
            return ColumnType.STRING;
        } else if (column.type() == Types.ARRAY) {
            return ColumnType.list(elementType(column.elements()));
        } else if (column.kind() == ColumnKind.TRUTH
                && column.type() == Types.BIT
                && described.getPrecision(place) > 1) {
            return ColumnType.of(BigInteger.class);
        } else if (column.kind() == ColumnKind.OTHER) {
            return byClassName(described.getColumnClassName(place));
        } else if (column.kind() != ColumnKind.NUMBER && column.kind() != ColumnKind.ANY) {
            return typeOf(column.kind());
        }
        if (column.kind() == ColumnKind.ANY
                && column.type() == Types.NUMERIC
                && column.title().matches("(?i)(TIME|UUID|JSON).*")) {
            return ColumnType.STRING; // SQLite's driver reports the names that it does not know as NUMERIC.
        }
        // SQLite does not hold values to the width of their columns.
        boolean isWider = column.kind() == ColumnKind.ANY
                || column.title().toUpperCase(Locale.ROOT).contains("UNSIGNED");
        return switch (column.type()) {
            case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BOOLEAN ->
                isWider ? ColumnType.LONG : ColumnType.INT;
            case Types.BIGINT ->
                isWider && column.kind() != ColumnKind.ANY ? ColumnType.of(BigInteger.class) : ColumnType.LONG;
            case Types.REAL -> isWider ? ColumnType.DOUBLE : ColumnType.of(Float.class);
            case Types.FLOAT, Types.DOUBLE -> ColumnType.DOUBLE;
            case Types.NUMERIC, Types.DECIMAL ->
                QueryColumns.decimalType(described, place, database)
                        .map(type -> ColumnType.decimal(type.precision(), type.scale()))
                        .orElse(ColumnType.DECIMAL);
            case Types.BLOB, Types.BINARY -> ColumnType.of(byte[].class);
            default -> ColumnType.STRING;
        };
    }

    private static ColumnType typeOf(ColumnKind kind) {
        return switch (kind) {
            case TRUTH -> ColumnType.BOOLEAN;
            case NUMBER -> ColumnType.DECIMAL;
            case BYTES -> ColumnType.of(byte[].class);
            case UUID -> ColumnType.of(UUID.class);
            case DATE -> ColumnType.DATE;
            case TIME -> ColumnType.of(LocalTime.class);
            case TIMESTAMP -> ColumnType.DATE_TIME;
            case MOMENT -> ColumnType.INSTANT;
            case TEXT, ANY, OTHER -> ColumnType.STRING;
        };
    }

    /** JDBC describes the elements of an array column only by the name of its type. */
    private static ColumnType elementType(SqlColumn elements) {
        return switch (elements.title().toUpperCase(Locale.ROOT).replaceAll("^_|\\(.*", "")) {
            case "BOOL", "BOOLEAN" -> ColumnType.BOOLEAN;
            case "TINYINT", "SMALLINT", "INTEGER", "INT2", "INT4" -> ColumnType.INT;
            case "BIGINT", "INT8" -> ColumnType.LONG;
            case "REAL", "FLOAT4" -> ColumnType.of(Float.class);
            case "FLOAT", "FLOAT8", "DOUBLE", "DOUBLE PRECISION" -> ColumnType.DOUBLE;
            case "DECIMAL", "NUMERIC" -> ColumnType.DECIMAL;
            case "UUID" -> ColumnType.of(UUID.class);
            case "BYTEA", "BINARY VARYING" -> ColumnType.of(byte[].class);
            default -> typeOf(elements.kind());
        };
    }

    /** Values of a class that only the driver knows are read as strings. */
    private static ColumnType byClassName(String name) {
        return Arrays.stream(ScalarType.values())
                .flatMap(type -> type.classes().stream())
                .filter(type -> type.getName().equals(name))
                .findFirst()
                .map(ColumnType::of)
                .orElse(ColumnType.STRING);
    }
}
