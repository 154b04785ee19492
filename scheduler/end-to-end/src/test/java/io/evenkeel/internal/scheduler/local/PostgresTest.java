package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.error.EngineException;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Types, statements and cursors of a real PostgreSQL. */
@Tag("databases")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresTest {

    private final DatabaseServer server = DatabaseServer.postgres();
    private final TestDatabase database =
            TestDatabase.embedded("PostgreSQL", server.url("postgresql", "postgres?user=test"));
    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    record Text(String v) {}

    record Int(int v) {}

    record Decimal(BigDecimal v) {}

    PostgresTest() throws Exception {}

    @AfterAll
    void stop() throws IOException {
        try (server) {
            session.close();
        }
    }

    private JdbcReader query(String sql) {
        return session.jdbc(database.connections(), sql);
    }

    private static Object value(JdbcReader reader) {
        return Objects.requireNonNull(
                reader.maps().repartition(2).collect().get(0).get("v"));
    }

    @Test
    void valuesKeepAllThatTheyHave() {
        Map<String, Object> expected = Map.of(
                "'12:00+02'::timetz", OffsetTime.parse("12:00+02:00"),
                "'12:00:00.123456'::time", LocalTime.parse("12:00:00.123456"),
                "(-1234.5)::money", -1234.5,
                "92233720368547758.07::money", new BigDecimal("92233720368547758.07"),
                "array[1, null, 3]", Arrays.asList(1, null, 3),
                "array[[1, 2], [3, 4]]", List.of(List.of(1, 2), List.of(3, 4)));
        expected.forEach((sql, value) -> {
            assertThat(value(query("select " + sql + " v"))).as(sql).isEqualTo(value);
            assertThat(value(query("select " + sql + " v").javaTime())).as(sql).isEqualTo(value);
        });
        assertThat(value(query("select array[['2026-03-29 02:30:00.123456'::timestamp]] v")
                        .javaTime()))
                .isEqualTo(List.of(List.of(LocalDateTime.parse("2026-03-29T02:30:00.123456"))));
        assertThat(query("select 1234.5::money v")
                        .records(Decimal.class)
                        .first()
                        .v())
                .isEqualTo("1234.50");
        assertThat(query("select '12:00+02'::timetz v")
                        .records(Text.class)
                        .first()
                        .v())
                .isEqualTo("12:00+02:00");
        assertThat(query("select B'001' v").records(Text.class).first().v()).isEqualTo("001");
        assertThat(query("select true v").records(Int.class).first().v()).isEqualTo(1);
        assertThat(query("select B'101' v").records(Int.class).first().v()).isEqualTo(5);
    }

    @Test
    void legacyClassesAreCopiedExactlyOrRejected() throws SQLException {
        record Stamps(Timestamp v, List<Timestamp> list) {}
        record SqlDay(java.sql.Date v) {}
        record Days(List<java.sql.Date> v) {}
        database.execute(
                "create table stamps (v timestamptz, list timestamptz[])",
                "create table copied_stamps (like stamps)",
                "insert into stamps select v, array[v, null] from unnest('{1500-01-01Z, 0044-03-15Z BC, 1890-01-01Z,"
                        + " 2026-10-25 00:30:00.123456Z, infinity, -infinity}'::timestamptz[]) v");
        query("select * from stamps")
                .records(Stamps.class)
                .writeJdbc(database.connections())
                .insert("copied_stamps", Stamps.class);
        assertThat(database.query("select count(*) from (table stamps intersect table copied_stamps) same"))
                .containsExactly(List.of(6L));

        JdbcReader skipped = query("select '1582-10-10Z'::timestamptz v, null::timestamptz[] list");
        assertThatThrownBy(() -> skipped.records(Stamps.class).collect()).hasMessageContaining("cannot represent");
        assertThatThrownBy(() -> skipped.maps().collect()).hasMessageContaining("cannot represent");
        assertThatThrownBy(() -> query("select '1582-10-10'::date v")
                        .records(Legacy.class)
                        .collect())
                .hasMessageContaining("cannot represent");
        for (String day : List.of("1582-10-10", "0044-03-15 BC", "-infinity")) {
            assertThatThrownBy(() -> query("select '" + day + "'::date v")
                            .records(SqlDay.class)
                            .collect())
                    .hasMessageContaining("read it as a LocalDate");
            assertThatThrownBy(() -> query("select '" + day + "'::timestamp v")
                            .records(SqlDay.class)
                            .collect())
                    .hasMessageContaining("read it as a LocalDate");
            assertThatThrownBy(() -> query("select '" + day + "'::timestamptz v")
                            .records(SqlDay.class)
                            .collect())
                    .hasMessageContaining("read it as a LocalDate");
            assertThatThrownBy(() -> query("select '{" + day + "}'::date[] v")
                            .records(Days.class)
                            .collect())
                    .hasMessageContaining("read it as a LocalDate");
        }
        assertThat(value(query("select '{infinity}'::timestamp[] v")))
                .isEqualTo(List.of(new Timestamp(9_223_372_036_825_200_000L)));
    }

    @Test
    void zeroAndOneAreWrittenAsBooleans() throws SQLException {
        database.execute("create table flags (v boolean)");
        session.of(List.of(new Int(1), new Int(0)))
                .writeJdbc(database.connections())
                .insert("flags", Int.class);
        assertThat(database.query("select v from flags order by v")).containsExactly(List.of(false), List.of(true));
        assertThatThrownBy(() -> session.of(List.of(new Int(5)))
                        .writeJdbc(database.connections())
                        .insert("flags", Int.class))
                .hasMessageContaining("only 0 and 1");
    }

    @Test
    void partitionedQueriesKeepTheirOperatorsAndLabels() throws SQLException {
        database.execute(
                "create table t (v int, \"orderId\" int, j jsonb, at timestamptz)",
                "insert into t select g, g, '{\"a\":1}', '2026-01-01'::timestamptz + g * interval '1 day'"
                        + " from generate_series(1, 100) g");
        String sql = "select * from t where j ? 'a' and j ?? 'a'; -- all of them\n";
        LocalDate day = LocalDate.of(2026, 1, 1);
        Instant instant = Instant.parse("2026-01-01T00:00:00Z");
        for (JdbcReader reader : List.of(
                query(sql),
                query(sql).cut("orderId", 1, 100, 3),
                query(sql).cut("at", day, day.plusDays(100), 3),
                query(sql).cut("at", day.atStartOfDay(), day.plusDays(100).atStartOfDay(), 3),
                query(sql).cut("at", instant, instant.plus(Duration.ofDays(100)), 3))) {
            assertThat(reader.records(Int.class).map(Int::v).collect())
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, 100).boxed().toList());
        }
    }

    /** The sequence shows how far the server has advanced the cursor. */
    @Test
    void wideRowsAreFetchedFewAtATime() throws SQLException {
        database.execute("create sequence fetched");
        String rows = "select nextval('fetched') v, repeat('x', %d) unread from generate_series(1, 5000)";
        assertThat(query(rows.formatted(1_000_000)).maps().take(30)).hasSize(30);
        assertThat(database.number("select last_value from fetched")).isBetween(30L, 40L);
        database.execute("alter sequence fetched restart");
        assertThat(query(rows.formatted(1)).maps().take(400)).hasSize(400);
        assertThat(database.number("select last_value from fetched")).isGreaterThan(1000);
    }

    @Test
    void aCancelledJobCancelsItsQuery() throws SQLException {
        // The second one sleeps in a later fetch of the cursor.
        for (int row : new int[] {1, 50}) {
            String running = "select count(*) from pg_stat_activity where wait_event = 'PgSleep'";
            Future<Long> count = query("select g v, pg_sleep(case g when " + row + " then 600 else 0 end)"
                            + " from generate_series(1, 100) g")
                    .records(Int.class)
                    .countAsync();
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> database.number(running) == 1);
            session.cancelJobs("test");
            assertThatThrownBy(count::get).hasMessageContaining("cancelled");
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> database.number(running) == 0);
        }
    }

    enum Color {
        RED
    }

    record Rich(
            List<LocalDate> dates,
            List<Instant> instants,
            List<Instant> utc,
            List<LocalDateTime> locals,
            List<LocalTime> times,
            List<Color> colors,
            List<String> ids,
            List<String> texts,
            Duration duration,

            double wide,
            float narrow,
            boolean flag) {}

    @Test
    void arraysIntervalsAndFloatsSurviveARoundTrip() throws SQLException {
        database.execute(
                "create type color as enum ('RED')",
                "create table rich (dates date[], instants timestamptz[], utc timestamp[], locals timestamp[], times time[],"
                        + " colors color[], ids uuid[], texts text[], duration interval,  wide numeric,"
                        + " narrow numeric, flag bit(1))");
        Instant instant = Instant.parse("2026-03-29T01:30:00.123456Z");
        List<Rich> rows = Stream.of("PT30H1.000001S", "-PT1H0.5S", "-PT0.25S", "PT0S")
                .map(duration -> new Rich(
                        Arrays.asList(LocalDate.of(2026, 1, 2), null),
                        List.of(instant),
                        List.of(instant),
                        List.of(LocalDateTime.parse("2026-01-02T02:30")),
                        List.of(LocalTime.parse("01:02:03.456789")),
                        List.of(Color.RED),
                        List.of("aac94b8a-e004-4a35-aea9-f1feb97fe964"),
                        Arrays.asList("a,\"b\\", null, "NULL", ""),
                        Duration.parse(duration),
                        0.1 + 0.2,
                        1234567.9f,
                        true))
                .toList();
        session.of(rows).writeJdbc(database.connections()).insert("rich", Rich.class);
        assertThat(query("select * from rich").records(Rich.class).collect()).containsExactlyInAnyOrderElementsOf(rows);
        assertThatThrownBy(() -> query("select interval '1 month' v")
                        .records(Length.class)
                        .collect())
                .hasMessageContaining("which is not a valid java.time.Duration");
    }

    record Legacy(Timestamp v) {}

    record LegacyClock(Time v) {}

    record Clock(OffsetTime v) {}

    record Length(Duration v) {}

    record Day(LocalDate v) {}

    record LocalTimes(List<LocalDateTime> v) {}

    record Doubles(List<Double> v) {}

    record Strings(List<String> v) {}

    /** Returns the server's text for what a row stores in a column of a type. */
    private <T> Object stored(String type, T row, Class<T> rowClass) throws SQLException {
        database.execute("drop table if exists stored", "create table stored (v " + type + ")");
        session.of(List.of(row)).coalesce(1).writeJdbc(database.connections()).insert("stored", rowClass);
        return database.query("select v::text from stored").get(0).get(0);
    }

    @Test
    void fractionalSecondsOfAllClassesAreTruncated() throws SQLException {
        LocalDateTime late = LocalDateTime.parse("2020-12-31T23:59:59.9");
        assertThat(stored("timestamp(0)", new Legacy(Timestamp.valueOf(late)), Legacy.class))
                .isEqualTo("2020-12-31 23:59:59");
        assertThat(stored(
                        "time(0)",
                        new LegacyClock(new Time(Time.valueOf("23:59:59").getTime() + 900)),
                        LegacyClock.class))
                .isEqualTo("23:59:59");
        assertThat(stored("timestamp(0)[]", new LocalTimes(List.of(late)), LocalTimes.class))
                .isEqualTo("{\"2020-12-31 23:59:59\"}");
        assertThat(stored("timestamp[]", new LocalTimes(List.of(late)), LocalTimes.class))
                .isEqualTo("{\"2020-12-31 23:59:59.9\"}");
        assertThat(stored("timetz(0)", new Clock(OffsetTime.parse("23:59:59.9+02:00")), Clock.class))
                .isEqualTo("23:59:59+02");
        assertThat(stored("interval", new Length(Duration.ofNanos(-999_999_999)), Length.class))
                .isEqualTo("-00:00:00.999999");
    }

    @Test
    void aTableIsCopiedByTheSchemaOfItsQuery() throws SQLException {
        database.execute(
                "create extension if not exists hstore",
                "create table original (a timestamptz, b timestamptz, c date[], d timestamp[], e timestamptz[], f hstore)",
                "create table copied (like original)",
                "insert into original select 'infinity', '-infinity', v::date[], v::timestamp[], v::timestamptz[],"
                        + " 'a=>1, \"b c\"=>NULL' from (select array['infinity', '-infinity', '0044-03-15 12:00 BC',"
                        + " '0001-01-01 BC', '0001-01-01', '12000-01-01 01:02:03.000004'] v) v");
        query("select * from original where f ? 'a';")
                .records()
                .writeJdbc(database.connections())
                .insert("copied");
        assertThat(database.query("select copied::text from copied"))
                .isEqualTo(database.query("select original::text from original"));
        assertThat(query("select B'101'::varbit v").records(Int.class).first().v())
                .isEqualTo(5);
    }

    /** A type and some of its values. Those after {@code !} are rejected unless the query casts them to text. */
    private static final String TYPES = """
            bool|t|f
            int2|-32768
            int4|-2147483648
            int8|9223372036854775807
            oid|4000000000
            float4|NaN|-0|1e-45
            float8|-Infinity|5e-324
            numeric|1.10|1e40|!NaN|!Infinity
            text|NULL|a"b\\c,{
            varchar(3)|a
            char(3)|a
            uuid|00000000-0000-0000-0000-000000000001
            date|infinity|1582-10-10|0044-03-15 BC
            time|00:00|23:59:59.999999|!24:00
            timestamp|-infinity|2026-03-29 02:30:00.000001
            timestamptz|infinity|1500-03-01 00:00+00
            money|-1234.56|92233720368547758.07
            bit(1)|1|0
            varbit|00101
            interval|1 year -1 sec|2562047788 hours|-0.000001 sec
            hstore|a=>NULL
            jsonb|{"a": 1.10}
            xml|<a>b</a>
            inet|10.0.0.1/8
            box|(1,2),(0.1,1e300)
            path|[(1,2),(3,4)]
            circle|<(1,2),3>
            int4range|empty|[1,5)
            pg_lsn|16/B374D848
            refcursor|name
            pair|(1,"x y")
            """;

    /** Copies a row of values and a row of nulls, as they are and cast to text. */
    private void assertCopied(List<String> values, boolean needsCast) throws SQLException {
        database.execute(
                "drop table if exists a, b",
                "create table a as select " + columns(values.size(), i -> values.get(i) + " c" + i),
                "insert into a default values",
                "create table b (like a)");
        String texts = columns(values.size(), i -> "c" + i + "::text");
        for (String selected : List.of("*", texts)) {
            Runnable copy = () -> query("select " + selected + " from a")
                    .records()
                    .writeJdbc(database.connections())
                    .withoutLedger()
                    .insert("b");
            if (needsCast && selected.equals("*")) {
                assertThatThrownBy(copy::run).as("%s", values).isInstanceOf(EngineException.class);
                continue;
            }
            copy.run();
            assertThat(database.query("select " + texts + " from b order by 1"))
                    .isEqualTo(database.query("select " + texts + " from a order by 1"));
            database.execute("delete from b");
        }
    }

    private static String columns(int count, IntFunction<String> column) {
        return IntStream.range(0, count).mapToObj(column).collect(Collectors.joining(", "));
    }

    @Test
    void everyTypeIsCopiedExactlyOrRejected() throws SQLException {
        database.execute("create extension if not exists hstore", "create type pair as (a int, b text)");
        List<String> exact = new ArrayList<>(
                List.of("'{001}'::bit(3)[]", "'{24:00+02,01:00:00.5+05:30:15}'::timetz[]", "'{}'::date[]"));
        List<String> rejected = new ArrayList<>(List.of("'001'::bit(3)", "'24:00+02'::timetz"));
        for (String line : TYPES.lines().toList()) {
            String[] parts = line.split("\\|", -1);
            for (int i = 1; i < parts.length; i++) {
                String value = "'" + parts[i].replace("!", "") + "'::" + parts[0];
                (parts[i].startsWith("!") ? rejected : exact)
                        .addAll(List.of(value, "array[" + value + ", null, " + value + "]"));
            }
        }
        assertCopied(exact, false);
        for (String value : rejected) {
            assertCopied(List.of(value), true);
        }
    }

    @Test
    void theEndOfTheDayIsExactOrRejected() {
        JdbcReader end = query("select '24:00'::time v");
        assertThat(end.records(Length.class).first().v()).isEqualTo(Duration.ofHours(24));
        assertThat(end.records(Text.class).first().v()).isEqualTo("24:00:00");
        assertThat(value(end)).isEqualTo(Duration.ofHours(24));
        assertThatThrownBy(() -> end.records().collect()).hasMessageContaining("read it as a Duration");
        assertThatThrownBy(() -> end.records(LegacyClock.class).collect())
                .hasMessageContaining("read it as a Duration");
        assertThatThrownBy(() -> query("select '24:00+02'::timetz v")
                        .records(LegacyClock.class)
                        .collect())
                .hasMessageContaining("'24:00:00+02', which is not a valid");
        assertThat(value(query("select '{{24:00,12:00:00.000001}}'::time[] v")))
                .isEqualTo(List.of(List.of(Duration.ofHours(24), LocalTime.parse("12:00:00.000001"))));
    }

    @Test
    void stringPropertiesHaveJavasNotation() {
        Map.of(
                        "interval '1 year 1 day -3 hours'", "1 years 1 days -3 hours",
                        "interval '2562047788 hours'", "2562047788:00:00",
                        "box '(1,2),(3,4)'", "(3.0,4.0),(1.0,2.0)",
                        "0::numeric(38, 10)", "0E-10",
                        "12.5::money", "12.5",
                        "100::money", "100.0")
                .forEach((sql, text) -> assertThat(query("select " + sql + " v")
                                .records(Text.class)
                                .collect())
                        .containsExactly(new Text(text)));
    }

    @Test
    void intervalsThatTheDriverMisreadsAreText() {
        String url = server.url("postgresql", "postgres?user=test&options=-c%20IntervalStyle=sql_standard");
        JdbcReader reader = session.jdbc(
                () -> DriverManager.getConnection(url), "select v, array[v] list from (select interval '3 days' v) t");
        Map<String, Object> expected = Map.of("v", "3 0:00:00", "list", List.of("3 0:00:00"));
        assertThat(reader.maps().first()).isEqualTo(expected);
        assertThat(reader.javaTime().maps().first()).isEqualTo(expected);
        assertThat(reader.records(Text.class).first().v()).isEqualTo("3 0:00:00");
    }

    @Test
    void elementsThatJavaSqlCannotRepresentAreExact() {
        assertThat(value(query("select '{1582-10-10, 2026-01-01}'::timestamp[] v")))
                .isEqualTo(List.of(LocalDateTime.parse("1582-10-10T00:00"), Timestamp.valueOf("2026-01-01 00:00:00")));
        assertThat(value(query("select '{1582-10-10}'::date[] v"))).isEqualTo(List.of(LocalDate.of(1582, 10, 10)));
    }

    @Test
    void intervalsAreExactOrRejectedInEveryStyle() {
        Map<String, String> intervals = Map.of(
                "0", "PT0S",
                "-0.5 sec", "-PT0.5S",
                "-1 day 2 hours 0.25 sec", "-PT21H59M59.75S",
                "1 day -61.5 sec", "PT23H58M58.5S",
                "3 days", "PT72H",
                "2562047788 hours", "PT2562047788H");
        for (String style : List.of("postgres", "postgres_verbose", "iso_8601", "sql_standard")) {
            String url = server.url("postgresql", "postgres?user=test&options=-c%20IntervalStyle=" + style);
            intervals.forEach((sql, expected) -> {
                Dataset<Length> read = session.jdbc(
                                () -> DriverManager.getConnection(url), "select interval '" + sql + "' v")
                        .records(Length.class);
                if (style.equals("sql_standard") && sql.contains("day")) {
                    assertThatThrownBy(read::collect).hasMessageContaining("which is not a valid");
                } else {
                    assertThat(read.first().v()).as("%s in %s", sql, style).isEqualTo(Duration.parse(expected));
                }
            });
        }
    }

    @Test
    void valuesThatTheDriverWouldChangeAreKeptOrRejected() throws SQLException {
        assertThat(stored("numeric[]", new Doubles(List.of(0.1 + 0.2)), Doubles.class))
                .isEqualTo("{0.30000000000000004}");
        assertThat(stored("date", new Day(LocalDate.MIN), Day.class)).isEqualTo("-infinity");
        assertThatThrownBy(() -> stored("date", new Day(LocalDate.of(-5000, 1, 1)), Day.class))
                .hasMessageContaining("before 4713 BC");
        assertThat(stored("text", new Text("\uD83D\uDE00a"), Text.class)).isEqualTo("\uD83D\uDE00a");
        assertThatThrownBy(() -> stored("text", new Text("a\uD83D"), Text.class))
                .hasMessageContaining("unpaired surrogate");
        assertThatThrownBy(() -> stored("text[]", new Strings(List.of("\uDE00a")), Strings.class))
                .hasMessageContaining("unpaired surrogate");
        assertThat(value(query("select '24:00+02'::timetz v"))).isEqualTo("24:00:00+02");
        assertThatThrownBy(() -> query("select '{{a,b},{c,d}}'::text[] v")
                        .records(Strings.class)
                        .collect())
                .hasMessageContaining("'[a, b]', which is not a valid");
    }
}
