package io.evenkeel.perf.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.jdbc.ConnectionFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The engine writes and reads DuckDB tables through JDBC, in a time zone with daylight saving time. */
class DuckDbJdbcTest {

    record Event(int id, Instant seen) {}

    record Text(String v) {}

    record Whole(BigInteger v) {}

    record OldEvent(Timestamp seen) {}

    record Lists(List<Instant> instants, List<LocalDateTime> locals, Optional<Instant> never) {}

    @TempDir
    Path directory;

    private final TimeZone before = TimeZone.getDefault();

    @BeforeEach
    void changeZone() {
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(before);
    }

    @Test
    void typesWithoutATextAreRejectedUnlessTheyAreCast() {
        ConnectionFactory database = () -> DriverManager.getConnection("jdbc:duckdb:");
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            for (String value : List.of("{'a': 1}", "MAP {'a': 1}", "[{'a': 1}]")) {
                assertThatThrownBy(() ->
                                session.jdbc(database, "SELECT " + value + " v").records())
                        .hasMessageContainingAll("column 'v'", "is not supported");
                assertThatThrownBy(() ->
                                session.jdbc(database, "SELECT " + value + " v").records(Whole.class))
                        .hasMessageContainingAll("column 'v'", "is not supported");
            }
            assertThat(session.jdbc(database, "SELECT MAP {1: 2} v")
                            .records(Text.class)
                            .collect())
                    .containsExactly(new Text("{1=2}"));
            assertThat(session.jdbc(database, "SELECT {'a': 1}::VARCHAR v")
                            .records()
                            .first()
                            .getString("v"))
                    .isEqualTo("{'a': 1}");
        }
    }

    @Test
    void longNumbersAndLegacyInstantsAreWrittenExactly() throws SQLException {
        record Values(BigInteger whole, BigDecimal third, BigDecimal round, Timestamp seen) {}
        String url = "jdbc:duckdb:" + directory.resolve("values.duckdb");
        ConnectionFactory database = () -> DriverManager.getConnection(url);
        BigInteger largest = BigInteger.TWO.pow(127).subtract(BigInteger.ONE);
        Timestamp seen = Timestamp.from(Instant.parse("2026-07-01T10:00:00.123456Z"));
        try (Connection connection = database.open();
                Statement statement = connection.createStatement();
                EngineSession session =
                        EngineSession.builder().master("local[1]").build()) {
            statement.execute(
                    "CREATE TABLE t (whole HUGEINT, third DECIMAL(9, 2), round DECIMAL(9, 2), seen TIMESTAMPTZ)");
            session.of(List.of(
                            new Values(largest, new BigDecimal("0." + "3".repeat(50)), new BigDecimal("1E+3"), seen)))
                    .writeJdbc(database)
                    .insert("t", Values.class);
            assertThat(session.jdbc(database, "SELECT * FROM t")
                            .records(Values.class)
                            .collect())
                    .containsExactly(new Values(largest, new BigDecimal("0.33"), new BigDecimal("1000.00"), seen));
        }
    }

    @Test
    void timestampsAroundClockChangesComeBackEqual() throws SQLException {
        String url = "jdbc:duckdb:" + directory.resolve("events.duckdb");
        ConnectionFactory database = () -> DriverManager.getConnection(url);
        List<Event> events = IntStream.range(0, 48)
                .mapToObj(i -> new Event(
                        i,
                        Instant.parse(i < 24 ? "2026-03-08T00:00:00.000001Z" : "2026-10-31T12:00:00Z")
                                .plusSeconds(1_800L * i)))
                .toList();
        List<Instant> instants = events.stream().map(Event::seen).toList();
        try (Connection connection = database.open();
                Statement statement = connection.createStatement();
                EngineSession session =
                        EngineSession.builder().master("local[2]").build()) {
            statement.execute("CREATE TABLE events (id INTEGER, seen TIMESTAMPTZ)");
            assertThat(session.of(events).writeJdbc(database).insert("events", Event.class))
                    .isEqualTo(events.size());

            JdbcReader table = session.jdbc(database, "SELECT * FROM events ORDER BY id");
            assertThat(table.records(Event.class).collect()).isEqualTo(events);
            for (JdbcReader reader : List.of(table, table.javaTime())) {
                assertThat(reader.maps().collect())
                        .map(row -> row.get("seen") instanceof OffsetDateTime time ? time.toInstant() : Instant.MIN)
                        .isEqualTo(instants);
            }
            assertThat(table.records(OldEvent.class).collect())
                    .map(row -> row.seen().toInstant())
                    .isEqualTo(instants);

            JdbcReader lists = session.jdbc(
                    database,
                    "SELECT list(seen ORDER BY id) AS instants, [TIMESTAMP '2026-03-08 02:30:00'] AS locals,"
                            + " NULL::TIMESTAMPTZ AS never FROM events");
            assertThat(lists.records(Lists.class).collect())
                    .containsExactly(
                            new Lists(instants, List.of(LocalDateTime.parse("2026-03-08T02:30")), Optional.empty()));
            assertThatThrownBy(() -> lists.maps().collect()).hasMessageContainingAll("locals", "javaTime()");
            String nested = "SELECT [[TIMESTAMPTZ '2026-11-01 07:30:00+00', NULL]] AS a, [TIMESTAMP '2026-01-01'] AS b";
            assertThat(session.jdbc(database, nested).maps().collect())
                    .map(Object::toString)
                    .containsExactly("{a=[[2026-11-01T02:30-05:00, null]], b=[2026-01-01 00:00:00.0]}");
        }
    }
}
