package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.record.DecimalTypes;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.operator.TaskContext;
import java.io.Serializable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * The rows of a query, read by each partition over a connection of its own. Immutable.
 *
 * @param connections opens them
 * @param query whose rows are read
 * @param cut the range that each partition reads
 * @param maker the row mapper
 */
public record JdbcSource<R>(ConnectionFactory connections, String query, QueryCut cut, ResultSetMapper<R> maker)
        implements RowSource<R> {

    /**
     * Returns a source of records of a class.
     *
     * @param zones for times where only one side has a time zone
     */
    public static <R> JdbcSource<R> ofRecords(
            ConnectionFactory connections, String query, QueryCut cut, Class<R> type, Zones zones) {
        return ofRecords(connections, query, cut, RowClass.of(type), zones);
    }

    /** Returns the same source for rows that are already described. */
    public static <R> JdbcSource<R> ofRecords(
            ConnectionFactory connections, String query, QueryCut cut, RowClass type, Zones zones) {
        ResultSetMapper<R> maker = new ResultSetMapper.OfRecords<>(type, zones);
        if (RecordField.of(type).stream().anyMatch(field -> field.elements().isPresent())) {
            // Only the database knows whether their columns are arrays.
            QueryColumns.describe(
                    connections,
                    query,
                    (described, database) -> maker.bind(SqlColumn.of(described, database), new DriverTimes(database)));
        } else {
            QueryColumns.requireSupported(connections, query, type);
        }
        return new JdbcSource<>(connections, query, cut, maker);
    }

    /**
     * Returns a source of maps from column to value.
     *
     * @param withJavaTime whether dates and times are {@code java.time} values, or the driver's default classes
     */
    public static JdbcSource<Map<String, Object>> ofMaps(
            ConnectionFactory connections, String query, QueryCut cut, boolean withJavaTime) {
        return new JdbcSource<>(connections, query, cut, new ResultSetMapper.OfMaps(withJavaTime));
    }

    @Override
    public String describe() {
        return "query " + query;
    }

    @Override
    public Optional<Class<?>> batchedClass() {
        return maker instanceof ResultSetMapper.OfRecords<R> records
                ? Optional.of(records.type().type())
                : Optional.empty();
    }

    @Override
    public DecimalTypes decimalTypes() {
        return maker instanceof ResultSetMapper.OfRecords<R> records && schema().isEmpty()
                ? QueryColumns.decimalTypes(connections, query, records.type())
                : DecimalTypes.NONE;
    }

    @Override
    public Optional<RowClass> rowClass() {
        return maker instanceof ResultSetMapper.OfRecords<R> records ? Optional.of(records.type()) : Optional.empty();
    }

    @Override
    public int partitions() {
        return cut.ranges().size();
    }

    @Override
    public Serializable split(int partition) {
        return cut.ranges().get(partition);
    }

    @Override
    public Records<R> open(Serializable split, TaskContext context) {
        try {
            Connection connection = connections.open();
            try {
                return QueryRows.open(connection, query, (KeyRange) split, maker, context);
            } catch (SQLException | RuntimeException e) {
                Closing.after(e, connection);
                throw e;
            }
        } catch (SQLException e) {
            throw JdbcFailures.of("the query " + query, e);
        }
    }
}
