package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.TimestampReads.Answer;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.jdbc.SqlBinder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The statement that is executed for each row. Immutable.
 *
 * @param sql a statement with question marks
 * @param binder sets these
 */
public record RowStatement<T>(String sql, SqlBinder<T> binder) {

    /** Returns a program's own statement, for which it has set the zone of local times. */
    public static <T> RowStatement<T> inZone(String sql, SqlBinder<? super T> binder, ZoneId zone) {
        return new RowStatement<>(sql, new ProgramBinder<>(binder, zone, false));
    }

    /**
     * Returns a program's own statement. Its parameters are left to the driver, unless the engine may have converted
     * them when reading.
     */
    public static <T> RowStatement<T> of(
            ConnectionFactory connections, String sql, SqlBinder<? super T> binder, Zones zones, TimestampReads reads) {
        Answer answer = reads.isEmpty() || !mayHaveSessionZone(connections) ? Answer.NO : reads.exist();
        if (answer == Answer.NO) {
            return new RowStatement<>(sql, binder::bind);
        }
        boolean isDefault = zones.equals(Zones.unlessSaid());
        return new RowStatement<>(
                sql, new ProgramBinder<>(binder, isDefault ? null : zones.components(), answer == Answer.UNKNOWN));
    }

    private static boolean mayHaveSessionZone(ConnectionFactory connections) {
        try (Connection connection = connections.open()) {
            return Database.of(connection).has(Database.Trait.TIMESTAMP_IS_MOMENT);
        } catch (SQLException | RuntimeException e) {
            return true; // Without a ledger, only executors have to be able to connect.
        }
    }

    /**
     * Returns the statement that inserts records into a table: each component into its column, as
     * {@link io.evenkeel.internal.record.RecordColumns} finds it.
     *
     * @param table as written in statements
     * @throws EngineException if it lacks a column, or has one that can't hold the values of a component
     */
    public static <T> RowStatement<T> insertInto(
            ConnectionFactory connections, String table, Class<T> type, Zones zones) {
        return insertInto(connections, table, RowClass.of(type), zones);
    }

    /** Returns the same statement for rows that are already described. */
    public static <T> RowStatement<T> insertInto(
            ConnectionFactory connections, String table, RowClass type, Zones zones) {
        List<RecordField> fields = RecordField.of(type);
        List<ParameterValue> parameters = new ArrayList<>();
        try (Connection connection = connections.open()) {
            connection.setAutoCommit(true); // A query that fails then aborts no transaction.
            Database database = Database.of(connection);
            List<SqlColumn> known = TableColumns.of(connection, table, database);
            String quote = known.isEmpty()
                    ? ""
                    : connection.getMetaData().getIdentifierQuoteString().strip();
            int[] places = known.isEmpty() ? new int[0] : SqlColumn.find(type, known, "the table " + table + " has");
            for (RecordField field : fields) {
                SqlColumn column = known.isEmpty()
                        ? SqlColumn.unknown(RecordColumns.of(type).names().get(parameters.size()))
                        : known.get(places[parameters.size()]);
                if (!field.fits(column)) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            field.property() + " has the type " + field.title() + ", whose values " + column.describe()
                                    + " of the table " + table + " can't hold");
                }
                parameters.add(new ParameterValue(field.name(), column, database, zones));
            }
            return new RowStatement<>(sql(table, quote, parameters), new RecordBinder<>(type, parameters, database));
        } catch (SQLException e) {
            throw JdbcFailures.of("reading the schema of the table " + table, e);
        }
    }

    private static String sql(String table, String quote, List<ParameterValue> parameters) {
        String columns = parameters.stream()
                .map(parameter -> Identifiers.quoted(parameter.column().name(), quote))
                .collect(Collectors.joining(", "));
        String marks = parameters.stream().map(parameter -> "?").collect(Collectors.joining(", "));
        return "INSERT INTO " + table + " (" + columns + ") VALUES (" + marks + ")";
    }
}
