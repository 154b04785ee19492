package io.evenkeel.dataset;

import io.evenkeel.internal.jdbc.JdbcSource;
import io.evenkeel.internal.jdbc.QueryCut;
import io.evenkeel.internal.jdbc.Zones;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.jdbc.ConnectionFactory;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Map;

/**
 * Says how the rows of a query are read; ends with {@link #records} or {@link #maps}. Immutable: each call gives a new one.
 *
 * <p>Each partition runs the query over a connection of its own, when a job needs it and as often as one does. A table that
 * changes in between gives other rows, so the rows count as {@link Dataset#indeterminate}.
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
     * Reads ranges of a column side by side; unless said one partition reads all rows. Rows outside of the two values are
     * read too, by the first and the last partition, and those in which the column is null by the first.
     *
     * @param column a column of numbers that the query gives, best one with an index
     * @param lower about the least value
     * @param upper about the greatest one
     */
    public JdbcReader cut(String column, long lower, long upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** The same for a column of dates, or of times without a time zone. */
    public JdbcReader cut(String column, LocalDate lower, LocalDate upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** The same for a column of times without a time zone. */
    public JdbcReader cut(String column, LocalDateTime lower, LocalDateTime upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /** The same for a column of times with a time zone. */
    public JdbcReader cut(String column, Instant lower, Instant upper, int partitions) {
        return with(choices.withCut(QueryCut.of(column, lower, upper, partitions)));
    }

    /**
     * The time zone for times where only the component or only the column has one. Unless said, what stands in a column
     * without a time zone is a time in UTC for a component such as {@link Instant}, and a {@link LocalDateTime} is the time
     * in the program's time zone of what stands in a column with one.
     */
    public JdbcReader zone(ZoneId zone) {
        return with(new Choices(choices.cut(), Zones.of(zone), choices.withJavaTime()));
    }

    /**
     * Reads dates and times in {@link #maps} as {@code java.time} values. Unless said, they are what the driver gives, most
     * often those of {@code java.sql}, and one that these can't hold fails the job: {@link java.sql.Timestamp} has no times
     * that daylight saving leaves out where the program runs.
     */
    public JdbcReader javaTime() {
        return with(new Choices(choices.cut(), choices.zones(), true));
    }

    /**
     * The rows as records of a class: each component from the column of its name; case, blanks and punctuation
     * don't matter, and {@link io.evenkeel.record.ColumnName} gives another name. Components
     * may be what CSV knows, byte arrays, {@link java.time.ZonedDateTime} and an {@link java.util.Optional} of these.
     */
    public <R> Dataset<R> records(Class<R> type) {
        CallSite site = CallSites.of("records");
        return read(JdbcSource.ofRecords(connections, query, choices.cut(), type, choices.zones()), site);
    }

    /** The rows as maps from column to value, null where there is nothing. */
    public Dataset<Map<String, Object>> maps() {
        CallSite site = CallSites.of("maps");
        return read(JdbcSource.ofMaps(connections, query, choices.cut(), choices.withJavaTime()), site);
    }

    private <R> Dataset<R> read(JdbcSource<R> source, CallSite site) {
        ClosureCheck.check(connections, site);
        return session.source(source, site).indeterminate();
    }
}
