package io.evenkeel.dataset;

import io.evenkeel.internal.format.jdbc.JdbcSource;
import io.evenkeel.internal.format.jdbc.QueryCut;
import io.evenkeel.internal.format.jdbc.QuerySchema;
import io.evenkeel.internal.format.jdbc.Zones;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;

/**
 * Reads the result of a database query. Set options, then call {@link #records} or {@link #maps}. Immutable: each
 * option returns a new reader.
 *
 * <p>Each partition runs the query on its own connection, every time a job computes it. The table may change between
 * these runs, so the dataset is {@link Dataset#indeterminate}.
 */
public final class JdbcReader {

    private final EngineSession session;
    private final ConnectionFactory connections;
    private final String query;
    private final Choices choices;

    private record Choices(QueryCut cut, Zones zones, boolean withJavaTime) {

        Choices withCut(QueryCut changed) {
            return new Choices(changed, zones, withJavaTime);
        }
    }

    JdbcReader(EngineSession session, ConnectionFactory connections, String query) {
        this(session, connections, query, new Choices(QueryCut.none(), Zones.from(session.configuration()), false));
    }

    private JdbcReader(EngineSession session, ConnectionFactory connections, String query, Choices choices) {
        this.session = session;
        this.connections = connections;
        this.query = query;
        this.choices = choices;
    }

    private JdbcReader with(Choices changed) {
        return new JdbcReader(session, connections, query, changed);
    }

    /**
     * Partitions the query by ranges of a column, which are read in parallel. By default one partition reads all rows.
     * The bounds do not filter: the first and last partitions also read the rows outside them, and the first reads the
     * rows in which the column is null.
     *
     * @param column a numeric column of the query's result, preferably indexed
     * @param lower the approximate minimum of the column
     * @param upper the approximate maximum of the column
     */
    public JdbcReader cut(String column, long lower, long upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** Partitions the query by ranges of a date column, or of a timestamp column without a time zone. */
    public JdbcReader cut(String column, LocalDate lower, LocalDate upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** Partitions the query by ranges of a timestamp column without a time zone. */
    public JdbcReader cut(String column, LocalDateTime lower, LocalDateTime upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** Partitions the query by ranges of a timestamp column with a time zone. */
    public JdbcReader cut(String column, Instant lower, Instant upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /**
     * Sets the time zone used when only one of a property and its column has a time zone. The default is
     * {@code evenkeel.session.timeZone}. If neither is set, a column without a time zone is read as UTC into a property
     * such as {@link Instant}, and a column with one is read into a {@link LocalDateTime} in the JVM's default time
     * zone.
     */
    public JdbcReader zone(ZoneId zone) {
        return with(new Choices(choices.cut(), Zones.of(zone), choices.withJavaTime()));
    }

    /**
     * Makes {@link #maps} return dates and times as {@code java.time} values. By default they have the JDBC driver's
     * types, usually those of {@code java.sql}, and a value that these cannot represent fails the job. For example,
     * {@link java.sql.Timestamp} cannot represent a time in a daylight saving gap of the JVM's time zone.
     */
    public JdbcReader javaTime() {
        return with(new Choices(choices.cut(), choices.zones(), true));
    }

    /**
     * Returns the rows as instances of a row class. Properties are matched to columns by name, ignoring case, spaces
     * and punctuation; {@link io.evenkeel.record.ColumnName} overrides the name. Properties may be scalars (including
     * byte arrays and {@link java.time.ZonedDateTime}), an {@link java.util.Optional} of a scalar, or lists and arrays
     * for {@code ARRAY} columns.
     */
    public <R> Dataset<R> records(Class<R> type) {
        CallSite site = CallSites.of("records");
        return read(JdbcSource.ofRecords(connections, query, choices.cut(), type, choices.zones()), site);
    }

    /** Returns the rows with the {@linkplain #schema() schema of the query}. */
    public Dataset<Row> records() {
        return records(schema());
    }

    /** Returns the rows with a given schema, whose columns are read like the properties of a row class. */
    public Dataset<Row> records(Schema schema) {
        CallSite site = CallSites.of("records");
        return read(
                JdbcSource.ofRecords(connections, query, choices.cut(), RowClass.of(schema), choices.zones()), site);
    }

    /** Returns the columns of the query's result, as the database describes them. */
    public Schema schema() {
        return QuerySchema.of(connections, query);
    }

    /** Returns the rows as maps from column name to value, with null for SQL {@code NULL}. */
    public Dataset<Map<String, Object>> maps() {
        CallSite site = CallSites.of("maps");
        return read(JdbcSource.ofMaps(connections, query, choices.cut(), choices.withJavaTime()), site);
    }

    private <R> Dataset<R> read(JdbcSource<R> source, CallSite site) {
        ClosureCheck.check(connections, site);
        session.timestampReads.add(source);
        return session.source(source, site).indeterminate();
    }
}
