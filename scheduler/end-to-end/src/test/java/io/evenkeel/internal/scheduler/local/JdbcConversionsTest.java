package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.jdbc.ConnectionFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Array elements and vendor types, which are stored as the database shows them and come back equal. */
@Tag("integration")
class JdbcConversionsTest {

    record Times(List<Instant> instants, List<LocalDateTime> locals, List<LocalTime> times, List<LocalDate> dates) {}

    record Others(List<Timestamp> stamps, List<YearMonth> months, List<Duration> waits) {}

    record Offsets(List<OffsetDateTime> v) {}

    record Vendor(String doc, Duration took, Year built, String rate) {}

    @Test
    void timesInArraysAreConvertedLikeSingleValues() throws Exception {
        Times row = new Times(
                List.of(Instant.parse("2026-07-01T10:00:00Z")),
                List.of(LocalDateTime.parse("2026-03-29T02:30")),
                List.of(LocalTime.parse("10:00:00.123456")),
                List.of(LocalDate.parse("1500-02-28")));
        String columns = "instants TIMESTAMP ARRAY, locals TIMESTAMP ARRAY, times TIME(6) ARRAY, dates DATE ARRAY";
        assertThat(roundTrip(Times.class, row, columns, "instants[1]")).isEqualTo("2026-07-01 10:00:00");
    }

    @Test
    void arraysHoldLegacyTimestampsAndOtherValuesAsStrings() throws Exception {
        Others row = new Others(
                List.of(Timestamp.valueOf("2026-07-01 10:00:00")),
                List.of(YearMonth.of(2026, 1)),
                List.of(Duration.ofHours(1)));
        String columns = "stamps TIMESTAMP WITH TIME ZONE ARRAY, months VARCHAR ARRAY, waits VARCHAR ARRAY";
        assertThat(roundTrip(Others.class, row, columns, "months[1] || waits[1]"))
                .isEqualTo("2026-01PT1H");
    }

    @Test
    void offsetsAreRejectedForAnArrayWithoutTimeZone() {
        Offsets row = new Offsets(List.of(OffsetDateTime.parse("2026-07-01T03:00-07:00")));
        assertThatThrownBy(() -> roundTrip(Offsets.class, row, "v TIMESTAMP ARRAY", "v"))
                .hasMessageContaining("can't hold");
    }

    @Test
    void jsonIntervalsYearsAndSmallDecimalsComeBackEqual() throws Exception {
        Vendor row = new Vendor("{\"a\":1}", Duration.ofMinutes(90), Year.of(2026), "1.2E-7");
        String columns = "doc JSON, took INTERVAL DAY TO SECOND, built INT, rate DECIMAL(20, 8)";
        assertThat(roundTrip(Vendor.class, row, columns, "doc")).isEqualTo(row.doc());
    }

    @Test
    void earlyLegacyDatesKeepTheirDay() throws Exception {
        record Day(java.sql.Date v) {}
        assertThat(roundTrip(Day.class, new Day(java.sql.Date.valueOf("1500-01-01")), "v DATE", "v"))
                .isEqualTo("1500-01-01");
    }

    @Test
    void valuesThatEmbeddedDriversWouldChangeAreExactOrRejected(@TempDir Path directory) throws SQLException {
        record Stamp(Timestamp v) {}
        record Text(String v) {}
        record Days(List<LocalDate> v) {}
        TestDatabase sqlite = TestDatabase.embedded("SQLite", "jdbc:sqlite:" + directory.resolve("db"));
        sqlite.execute(
                "CREATE TABLE t (v TIMESTAMP, clock TIME)",
                "INSERT INTO t VALUES ('2026-01-01 00:00:00.123456', '10:00:00')");
        TestDatabase hsql = TestDatabase.embedded("HSQLDB", "jdbc:hsqldb:mem:" + UUID.randomUUID());
        hsql.execute(
                "CREATE TABLE bits (v BIT(3))", "INSERT INTO bits VALUES (B'101')", "CREATE TABLE days (v DATE ARRAY)");
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            JdbcReader times = session.jdbc(sqlite.connections(), "SELECT * FROM t");
            assertThat(times.records(Stamp.class).first().v())
                    .isEqualTo(Timestamp.valueOf("2026-01-01 00:00:00.123456"));
            assertThat(times.records().first().getString("clock")).isEqualTo("10:00:00");
            assertThat(session.jdbc(hsql.connections(), "SELECT * FROM bits")
                            .records(Text.class)
                            .first()
                            .v())
                    .isEqualTo("101");
            assertThatThrownBy(() -> session.of(List.of(new Days(List.of(LocalDate.of(1500, 1, 1)))))
                            .writeJdbc(hsql.connections())
                            .insert("days", Days.class))
                    .hasMessageContaining("before 1582");
        }
    }

    /** Inserts a row in a session that is not in UTC, checks that it is read back, and returns an expression of it. */
    private static <R> String roundTrip(Class<R> type, R row, String columns, String expression) throws SQLException {
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";TIME ZONE=Europe/Berlin";
        ConnectionFactory connections = () -> DriverManager.getConnection(url);
        try (Connection keepsOpen = DriverManager.getConnection(url);
                Statement statement = keepsOpen.createStatement();
                EngineSession session =
                        EngineSession.builder().master("local[1]").build()) {
            statement.execute("CREATE TABLE t (" + columns + ")");
            session.of(List.of(row)).writeJdbc(connections).insert("t", type);
            assertThat(session.jdbc(connections, "SELECT * FROM t")
                            .records(type)
                            .collect())
                    .containsExactly(row);
            try (ResultSet result = statement.executeQuery("SELECT " + expression + " FROM t")) {
                assertThat(result.next()).isTrue();
                return result.getString(1);
            }
        }
    }
}
