package io.evenkeel.internal.format.jdbc;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.ConnectionFactory;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Describes the result of a query without running it. Stateless. */
final class QueryColumns {

    private QueryColumns() {}

    /** Returns the types of the table columns that the decimals of a row class are read from. */
    static DecimalTypes decimalTypes(ConnectionFactory connections, String query, RowClass rowClass) {
        if (rowClass.type().isRecord() && !RecordShape.isPlain(rowClass.type())) {
            return DecimalTypes.NONE; // Its constructor may compute other values.
        }
        return describe(connections, query, (described, database) -> {
                    int[] places = SqlColumn.find(rowClass, SqlColumn.of(described, database), "the query returns");
                    Map<List<String>, DecimalType> types = new HashMap<>();
                    for (int i = 0; i < places.length; i++) {
                        Property property = rowClass.properties().get(i);
                        if (property.type().javaClass() == BigDecimal.class && property.hasPlainAccessors()) {
                            decimalType(described, places[i] + 1, database)
                                    .ifPresent(type -> types.put(List.of(DecimalTypes.step(rowClass, property)), type));
                        }
                    }
                    return new DecimalTypes(types);
                })
                .orElse(DecimalTypes.NONE);
    }

    /** Rejects unsupported types among the columns that a row class reads. Other errors are left to the job. */
    static void requireSupported(ConnectionFactory connections, String query, RowClass rowClass) {
        Database database;
        List<SqlColumn> columns;
        int[] places;
        try (Connection connection = connections.open()) {
            database = Database.of(connection);
            if (!ColumnConversion.hasUnsupportedTypes(database)) {
                return; // MySQL's driver would run the query to describe it.
            }
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                ResultSetMetaData described = statement.getMetaData();
                if (described == null) {
                    return;
                }
                columns = SqlColumn.of(described, database);
            }
            places = SqlColumn.find(rowClass, columns, "the query returns");
        } catch (SQLException | RuntimeException e) {
            return; // The table may change before the job, or only executors may be able to connect.
        }
        List<RecordField> fields = RecordField.of(rowClass);
        for (int i = 0; i < places.length; i++) {
            ColumnConversion.requireSupported(columns.get(places[i]), database, fields.get(i));
        }
    }

    /** Returns the type that all values of a decimal column are known to fit. */
    static Optional<DecimalType> decimalType(ResultSetMetaData described, int column, Database database)
            throws SQLException {
        boolean isDecimal =
                described.getColumnType(column) == Types.DECIMAL || described.getColumnType(column) == Types.NUMERIC;
        if (!isDecimal
                || database.has(Database.Trait.TYPES_OF_VALUES)
                || described.getColumnTypeName(column).contains("FLOAT")) {
            return Optional.empty();
        }
        // Most drivers only estimate the type of an expression.
        boolean isExact = database.has(Database.Trait.EXACT_RESULT_TYPES)
                || !Objects.requireNonNullElse(described.getTableName(column), "")
                        .isEmpty();
        return Optional.of(new DecimalType(described.getPrecision(column), described.getScale(column)))
                .filter(type -> isExact && type.isValid());
    }

    @FunctionalInterface
    interface Description<D> {
        D of(ResultSetMetaData metadata, Database database) throws SQLException;
    }

    /** Returns empty if the driver cannot describe the query, or fails, which the job then reports. */
    static <D> Optional<D> describe(ConnectionFactory connections, String query, Description<D> description) {
        try (Connection connection = connections.open();
                PreparedStatement statement = connection.prepareStatement(query)) {
            ResultSetMetaData described = statement.getMetaData();
            return described == null
                    ? Optional.empty()
                    : Optional.of(description.of(described, Database.of(connection)));
        } catch (SQLException e) {
            return Optional.empty();
        }
    }
}
