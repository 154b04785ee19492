package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.dataset.JdbcWriter;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.jdbc.SqlBinder;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real MariaDB in a time zone other than the JVM's, through its own driver and through MySQL's. */
@Tag("databases")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MariaDbTest {

    private static final ZoneId SERVER_ZONE = ZoneId.of("America/New_York");

    private final TimeZone before = TimeZone.getDefault();
    private final DatabaseServer server = DatabaseServer.mariaDb(SERVER_ZONE.getId());
    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    record Text(String v) {}

    record Int(int v) {}

    record Moment(Instant v) {}

    record Legacy(Timestamp v) {}

    record Clock(LocalTime v) {}

    record LegacyClock(Time v) {}

    MariaDbTest() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    }

    @AfterAll
    void stop() throws IOException {
        TimeZone.setDefault(before);
        try (server) {
            session.close();
        }
    }

    private TestDatabase database(String driver, String options) throws SQLException {
        String name = "d" + UUID.randomUUID().toString().replace("-", "");
        TestDatabase.embedded(driver, server.url(driver, "?user=root")).execute("create database " + name);
        return TestDatabase.embedded(driver, server.url(driver, name + "?user=root" + options));
    }

    private JdbcReader query(TestDatabase database, String sql) {
        return session.jdbc(database.connections(), sql);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void legacyFractionsAndTheYearZeroAreCopied(String driver) throws SQLException {
        record Copied(Timestamp stamp, Time clock, String y) {}
        TestDatabase database = database(driver, "");
        database.execute(
                "create table a (stamp datetime(6), clock time(3), y year)",
                "create table b like a",
                "insert into a values ('2026-07-01 10:00:00.123456', '12:00:00.012', 0)");
        query(database, "select * from a")
                .records(Copied.class)
                .writeJdbc(database.connections())
                .insert("b", Copied.class);
        assertThat(database.query("select count(*) from a natural join b")).containsExactly(List.of(1L));
        assertThatThrownBy(() -> query(database, "select cast('2026-03-29 02:30' as datetime) v")
                        .records(Legacy.class)
                        .collect())
                .hasMessageContaining(driver.equals("mysql") ? "HOUR_OF_DAY" : "cannot represent");
    }

    /** Random ones, and the seconds around a change to daylight saving time; none in a repeated hour. */
    private static List<Instant> instants(long seed) {
        Instant change = Instant.parse("2026-03-08T07:00:00Z");
        return Stream.concat(
                        Stream.of(change.minusSeconds(1), change),
                        new Random(seed)
                                .longs(200, 1, Integer.MAX_VALUE)
                                .mapToObj(second -> Instant.ofEpochSecond(second, 123_456_000)))
                .filter(instant -> SERVER_ZONE
                                .getRules()
                                .getValidOffsets(LocalDateTime.ofInstant(instant, SERVER_ZONE))
                                .size()
                        == 1)
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "mariadb,''",
        "mysql,''",
        "mariadb,&sessionVariables=time_zone='-03:30'&useServerPrepStmts=true",
        "mysql,&sessionVariables=time_zone='-03:30'&useServerPrepStmts=true",
        "mariadb,&connectionTimeZone=America/New_York&preserveInstants=true",
        "mysql,&connectionTimeZone=America/New_York"
    })
    void timestampsAreInstantsWhateverTheZones(String driver, String options) {
        Seeds.each("MariaDbTest#timestampsAreInstantsWhateverTheZones", 1, seed -> {
            TestDatabase database = database(driver, options);
            database.execute("create table t (v timestamp(6) null)", "create table legacy (v timestamp(6) null)");
            List<Instant> instants = instants(seed);
            session.of(instants)
                    .map(Moment::new)
                    .writeJdbc(database.connections())
                    .insert("t", Moment.class);
            session.of(instants)
                    .map(Timestamp::from)
                    .map(Legacy::new)
                    .writeJdbc(database.connections())
                    .insert("legacy", Legacy.class);
            for (String table : List.of("t", "legacy")) {
                assertThat(database.query("select floor(unix_timestamp(v)) s from " + table + " order by s"))
                        .map(row -> ((Number) row.get(0)).longValue())
                        .isEqualTo(
                                instants.stream().map(Instant::getEpochSecond).toList());
            }
            JdbcReader all = query(database, "select v from t").cut("v", Instant.EPOCH, instants.get(100), 3);
            assertThat(all.records(Moment.class).map(Moment::v).collect())
                    .containsExactlyInAnyOrderElementsOf(instants);
            assertThat(all.records(Legacy.class).map(row -> row.v().toInstant()).collect())
                    .containsExactlyInAnyOrderElementsOf(instants);
            assertThat(all.maps()
                            .map(row -> ((Timestamp) Objects.requireNonNull(row.get("v"))).toInstant())
                            .collect())
                    .containsExactlyInAnyOrderElementsOf(instants);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aBinderCopiesTimestampsWhateverTheZones(String driver) throws SQLException {
        record Local(LocalDateTime v, LocalDateTime d) {}
        TestDatabase database = database(driver, "");
        database.execute(
                "create table a (v timestamp(6) null, d datetime)",
                "create table b like a",
                "insert into a values ('2026-01-05 10:00:00.123456', '2026-03-29 02:30'),"
                        + " ('2026-03-20 23:30', '2026-07-05 23:30')");
        JdbcReader all = query(database, "select * from a");
        for (Dataset<List<Object>> rows : List.of(
                all.maps().map(row -> List.copyOf(row.values())),
                all.javaTime().maps().map(row -> List.copyOf(row.values())),
                all.records(Local.class).map(row -> List.<Object>of(row.v(), row.d())))) {
            rows.repartition(2)
                    .localCheckpoint()
                    .writeJdbc(database.connections())
                    .zone(ZoneId.systemDefault())
                    .execute("replace b values (?, ?)", (row, insert) -> {
                        insert.setObject(1, row.get(0));
                        insert.setObject(2, row.get(1));
                    });
            assertThat(database.number("select count(*) from a natural join b")).isEqualTo(2);
            database.execute("delete from b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aBinderStoresInstantsAndNeedsTheZoneOfLocalTimes(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute("create table t (a timestamp null, b timestamp null, c timestamp null, d datetime)");
        JdbcWriter<Legacy> writer = query(database, "select cast('2026-01-05 10:00' as datetime) v")
                .records(Legacy.class)
                .writeJdbc(database.connections());
        assertThat(query(database, "select a from t").maps().collect()).isEmpty();
        String sql = "insert into t set a = ?, b = ?, c = ?, d = ?";
        SqlBinder<Legacy> binder = (row, insert) -> {
            insert.setTimestamp(1, row.v());
            insert.setObject(2, row.v().toLocalDateTime());
            insert.setObject(3, row.v().toInstant());
            insert.setTimestamp(4, row.v());
        };
        assertThatThrownBy(() -> writer.execute(sql, binder)).hasMessageContaining("LocalDateTime in parameter 2");
        writer.zone(SERVER_ZONE).execute(sql, binder);
        assertThat(database.query("select concat_ws(' ', hour(a), hour(b), hour(c), hour(d)) from t"))
                .containsExactly(List.of("4 10 4 10"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aTimeForAnUnknownColumnIsRejectedIfTheDriverWouldShiftIt(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute("create table t (v timestamp null)");
        String sql = "insert into t values (coalesce(?, now()))";
        SqlBinder<Long> binder = (row, insert) -> insert.setTimestamp(1, new Timestamp(1_767_600_000_000L));
        assertThat(query(database, "select v from t").maps().collect()).isEmpty();
        JdbcWriter<Long> writer = session.range(0, 1).writeJdbc(database.connections());
        assertThatThrownBy(() -> writer.execute(sql, binder)).hasMessageContaining("whether parameter 1");
        ConnectionFactory connections = database.connections();
        session.range(0, 1)
                .writeJdbc(() -> {
                    Connection connection = connections.open();
                    try (Statement statement = connection.createStatement()) {
                        statement.execute("set time_zone = '+01:00'");
                    }
                    return connection;
                })
                .execute(sql, binder);
        assertThat(database.number("select sum(unix_timestamp(v)) from t")).isEqualTo(1_767_600_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aBinderIsLeftToTheDriverUntilTheSessionReadsATimestamp(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute("create table t (v int, a timestamp null, b timestamp null, c timestamp null, d datetime)");
        SqlBinder<Long> binder = (row, insert) -> {
            insert.setTimestamp(1, Timestamp.valueOf("2026-01-05 10:00:00"));
            insert.setObject(2, LocalDateTime.parse("2026-01-05T10:00"));
            insert.setTimestamp(3, Timestamp.valueOf("2026-01-05 10:00:00"));
        };
        try (EngineSession fresh = EngineSession.builder().master("local[1]").build()) {
            JdbcWriter<Long> writer = fresh.range(0, 1).writeJdbc(database.connections());
            JdbcReader all = fresh.jdbc(database.connections(), "select * from t");
            String sql = "insert into t (v, a, b, c) values (1, ?, ?, coalesce(?, now()))";
            assertThat(all.records(Int.class).collect()).isEmpty();
            writer.execute(sql, binder);
            assertThat(database.query("select concat_ws(' ', hour(a), hour(b), hour(c)) from t"))
                    .containsExactly(List.of("10 10 10"));

            assertThat(all.maps().collect()).hasSize(1);
            assertThatThrownBy(() -> writer.execute(sql, binder)).hasMessageContaining("parameter 2");
            writer.execute("update t set d = greatest(?, ?, ?)", binder);
            assertThat(database.number("select hour(d) from t")).isEqualTo(10);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void theRepeatedHourNeedsAUtcSession(String driver) throws SQLException {
        TestDatabase local = database(driver, "");
        TestDatabase utc = TestDatabase.embedded(driver, local.url() + "&sessionVariables=time_zone='-00:00'");
        local.execute("create table t (v timestamp null)");
        Moment moment = new Moment(Instant.parse("2026-11-01T06:30:00Z"));
        Dataset<Moment> rows = session.of(List.of(moment));
        assertThatThrownBy(() -> rows.writeJdbc(local.connections()).insert("t", Moment.class))
                .hasMessageContaining("2026-11-01T01:30 is ambiguous");
        rows.writeJdbc(utc.connections()).insert("t", Moment.class);
        assertThatThrownBy(() ->
                        query(local, "select v from t").records(Moment.class).collect())
                .hasMessageContaining("sessionVariables=time_zone='-00:00'");
        assertThat(query(utc, "select v from t").records(Moment.class).collect())
                .containsExactly(moment);
    }

    @ParameterizedTest
    @CsvSource({"mariadb,false", "mariadb,true", "mysql,false", "mysql,true"})
    void valuesKeepAllThatTheyHave(String driver, boolean isBinary) throws SQLException {
        TestDatabase database = database(driver, "&useServerPrepStmts=" + isBinary);
        database.execute(
                "create table t (tiny tinyint(1), yes tinyint(1), y year, long_time time, negative time(3), skipped datetime)",
                "insert into t values (5, 1, 2026, '30:00:00', '-00:30:00.5', '2026-03-29 02:30:00')");
        assertThat(query(database, "select * from t").javaTime().maps().first())
                .isEqualTo(Map.of(
                        "tiny", 5,
                        "yes", true,
                        "y", Year.of(2026),
                        "long_time", Duration.ofHours(30),
                        "negative", Duration.ofMillis(-1_800_500),
                        "skipped", LocalDateTime.parse("2026-03-29T02:30")));
        assertThat(query(database, "select tiny, long_time from t").maps().first())
                .isEqualTo(Map.of("tiny", 5, "long_time", Duration.ofHours(30)));
        Map.of("tiny", "5", "y", "2026", "long_time", "30:00:00", "negative", "-00:30:00.5")
                .forEach((column, text) -> assertThat(query(database, "select " + column + " v from t")
                                .records(Text.class)
                                .first()
                                .v())
                        .isEqualTo(text));
        assertThat(query(database, "select y v from t")
                        .records(Int.class)
                        .first()
                        .v())
                .isEqualTo(2026);
        assertThatThrownBy(() -> query(database, "select long_time v from t")
                        .records(Clock.class)
                        .first())
                .hasMessageContaining("PT30H");
        assertThatThrownBy(() -> query(database, "select long_time v from t")
                        .records(LegacyClock.class)
                        .first())
                .hasMessageContaining("PT30H");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aTableWithoutTransactionsIsRejectedBeforeTheJob(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute("create table `old.table` (v int) engine=MyISAM");
        JdbcWriter<Int> writer = session.of(List.of(new Int(1))).writeJdbc(database.connections());
        assertThatThrownBy(() -> writer.insert("`old.table`", Int.class)).hasMessageContaining("MyISAM");
        assertThatThrownBy(() -> writer.execute(
                        "insert into `old.table` values (?)", (row, insert) -> insert.setInt(1, row.v())))
                .hasMessageContaining("withoutLedger()");
        assertThat(writer.withoutLedger().insert("`old.table`", Int.class)).isEqualTo(1);
        assertThat(database.number("select count(*) from `old.table`")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void tablesThatDifferInCaseHaveRunsOfTheirOwn(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute("create table Orders (v int)", "create table orders (v int)");
        JdbcWriter<Int> writer = session.of(List.of(new Int(1)))
                .writeJdbc(database.connections())
                .runId("r");
        assertThat(Stream.of("Orders", "orders", "`orders`", "Orders").map(table -> writer.insert(table, Int.class)))
                .containsExactly(1L, 1L, 0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void aCancelledJobCancelsItsQuery(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        String running = "select count(*) from information_schema.processlist where state = 'User sleep'";
        Future<Long> count =
                query(database, "select sleep(600) v").records(Int.class).countAsync();
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> database.number(running) == 1);
        session.cancelJobs("test");
        assertThatThrownBy(count::get).hasMessageContaining("cancelled");
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> database.number(running) == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void theServerWaitsForASlowReader(String driver) throws SQLException {
        TestDatabase database = database(driver, "&sessionVariables=net_write_timeout=1");

        assertThat(query(database, "select cast(@@net_write_timeout as signed) v")
                        .records(Int.class)
                        .first()
                        .v())
                .isGreaterThanOrEqualTo(600);
    }

    @ParameterizedTest
    @CsvSource({"mariadb,false", "mariadb,true", "mysql,false", "mysql,true"})
    void fractionsOfTimesKeepTheirLeadingZeros(String driver, boolean isBinary) throws SQLException {
        TestDatabase database = database(driver, "&useServerPrepStmts=" + isBinary);
        database.execute(
                "create table t (a time(2), b time(3), c time(5), d time(3), e time(3))",
                "insert into t values ('10:00:00.01', '-838:00:00.012', '00:00:00.00001', '00:00:00', null)");
        assertThat(query(database, "select * from t").javaTime().maps().first().values())
                .containsExactly(
                        LocalTime.parse("10:00:00.01"),
                        Duration.ofHours(-838).minusMillis(12),
                        LocalTime.parse("00:00:00.00001"),
                        LocalTime.MIDNIGHT,
                        null);
    }

    @Test
    void aYearIsWritten() throws SQLException {
        for (String driver : List.of("mariadb", "mysql")) {
            TestDatabase database = database(driver, "");
            database.execute("create table years (v year)");
            List<Vintage> rows = List.of(new Vintage(Year.of(2026)));
            session.of(rows).writeJdbc(database.connections()).insert("years", Vintage.class);
            assertThat(query(database, "select v from years")
                            .records(Vintage.class)
                            .collect())
                    .isEqualTo(rows);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void numericRangesOfTimesDoNotOverlap(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute(
                "create table t (v int, `the year` year, clock time)",
                "insert into t values (1, 1975, '00:00:30'), (2, 2000, '-10:00'), (3, 2030, '100:00'), (4, null, null)");
        for (String column : List.of("the year", "clock")) {
            assertThat(query(database, "select * from t")
                            .cut(column, 0, 100, 5)
                            .records(Int.class)
                            .map(Int::v)
                            .collect())
                    .as(column)
                    .containsExactlyInAnyOrder(1, 2, 3, 4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void boundsInARepeatedOrSkippedHourLoseNoRowsOfAnIndex(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        for (String day : List.of("2026-11-01", "2026-03-08")) {
            TestDatabase.embedded(driver, database.url() + "&sessionVariables=time_zone='-00:00'")
                    .execute(
                            "create or replace table t (v int, ts timestamp null, other int, key (ts))",
                            "insert into t select seq, '" + day + " 04:00' + interval seq minute, 0 from seq_0_to_299");
            JdbcReader all = query(database, "select * from t force index (ts)");
            for (int minutes = 60; minutes <= 180; minutes += 30) {
                LocalDateTime bound = LocalDateTime.parse(day + "T00:00").plusMinutes(minutes);
                Instant instant = bound.toInstant(ZoneOffset.ofHours(-5));
                for (JdbcReader halves : List.of(
                        all.cut("ts", bound.minusSeconds(1), bound, 2),
                        all.cut("ts", instant.minusSeconds(1), instant, 2))) {
                    assertThat(halves.records(Int.class).collect())
                            .as("%s", bound)
                            .hasSize(300)
                            .doesNotHaveDuplicates();
                }
            }
        }
    }

    record Vintage(Year v) {}

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void valuesThatTheDriverWouldChangeAreKeptOrRejected(String driver) throws SQLException {
        TestDatabase database = database(driver, "");
        database.execute(
                "create table moments (v datetime)",
                "create table years (v year)",
                "create table texts (v text)",
                "create table bits (v bit(64))",
                "insert into bits values (18446744073709551615)");
        assertThatThrownBy(() -> session.of(List.of(new Moment(Instant.parse("-5000-01-01T00:00:00Z"))))
                        .writeJdbc(database.connections())
                        .insert("moments", Moment.class))
                .hasMessageContaining("Incorrect datetime value");
        assertThatThrownBy(() -> session.of(List.of(new Vintage(Year.of(69))))
                        .writeJdbc(database.connections())
                        .insert("years", Vintage.class))
                .hasMessageContaining("add a century");
        assertThatThrownBy(() -> session.of(List.of(new Text("\uD83D")))
                        .writeJdbc(database.connections())
                        .insert("texts", Text.class))
                .hasMessageContaining("unpaired surrogate");
        assertThat(query(database, "select v from bits").records().first().toString())
                .contains("18446744073709551615");
        assertThatThrownBy(() ->
                        query(database, "select v from bits").records(Int.class).collect())
                .hasMessageContaining("18446744073709551615");
    }
}
