package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.JdbcReader;
import io.evenkeel.error.EngineException;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.testing.Seeds;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Supplier;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Records there and back in real databases, with the time zone of the program set to some that have daylight saving. */
@Timeout(120)
@Tag("integration")
class JdbcTypesTest {

    private static final TimeZone BEFORE = TimeZone.getDefault();

    @TempDir
    private Path directory;

    enum Kind {
        SMALL,
        LARGE
    }

    @SuppressWarnings("ArrayRecordComponent") // bytes are a type of columns
    record Row(
            int id,
            @Nullable String text,
            @Nullable String clob,
            @Nullable Character letter,
            @Nullable Kind order,
            @Nullable Boolean truth,
            @Nullable Byte tiny,
            @Nullable Short small,
            @Nullable Long large,
            @Nullable Float single,
            @Nullable Double wide,
            @Nullable BigDecimal decimal,
            @Nullable BigInteger whole,
            @Nullable LocalDate day,
            @Nullable LocalTime time,
            @Nullable LocalDateTime local,
            @Nullable Instant moment,
            @Nullable Instant zonedMoment,
            @Nullable OffsetDateTime offset,
            @Nullable ZonedDateTime zoned,
            @Nullable UUID uuid,
            @Nullable UUID uuidText,
            byte @Nullable [] bytes,
            byte @Nullable [] blob,
            Optional<String> maybe,
            Optional<LocalDateTime> maybeTime) {

        /** Arrays are compared by what is in them. */
        List<@Nullable Object> values() {
            return Arrays.asList(
                    id,
                    text,
                    clob,
                    letter,
                    order,
                    truth,
                    tiny,
                    small,
                    large,
                    single,
                    wide,
                    decimal,
                    whole,
                    day,
                    time,
                    local,
                    moment,
                    zonedMoment,
                    offset,
                    zoned,
                    uuid,
                    uuidText,
                    Arrays.toString(bytes),
                    Arrays.toString(blob),
                    maybe,
                    maybeTime);
        }
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(BEFORE);
    }

    /** Columns that are called as the components are, in the letters of the database but for reserved words. */
    private static void createTable(TestDatabase database) throws SQLException {
        String[] types = {
            "INTEGER",
            "VARCHAR(200)",
            "CLOB",
            "CHAR(1)",
            "VARCHAR(10)",
            "BOOLEAN",
            "TINYINT",
            "SMALLINT",
            "BIGINT",
            "REAL",
            "DOUBLE PRECISION",
            "DECIMAL(38, 10)",
            "DECIMAL(38, 10)",
            "DATE",
            "TIME(9)",
            "TIMESTAMP(9)",
            "TIMESTAMP(9)",
            TestDatabase.MOMENT,
            TestDatabase.MOMENT,
            TestDatabase.MOMENT,
            "UUID",
            "CHAR(36)",
            "VARBINARY(100)",
            "BLOB",
            "VARCHAR(200)",
            "TIMESTAMP(9)"
        };
        Set<String> plain = Set.of("id", "text", "letter", "zonedMoment", "maybeTime");
        List<String> columns = new ArrayList<>();
        for (int i = 0; i < types.length; i++) {
            String name = Row.class.getRecordComponents()[i].getName();
            columns.add((plain.contains(name) ? name : database.quoted(name)) + " " + database.type(types[i]));
        }
        database.execute("CREATE TABLE everything (" + String.join(", ", columns) + ")");
    }

    /** Times that java.sql can't hold in one zone or another, among others. */
    private static LocalDateTime time(Random random, ChronoUnit precision) {
        List<String> special = List.of(
                "2026-03-29T02:30:00.123456789", // left out in Berlin
                "2026-10-25T02:30:00.5", // twice there
                "2026-03-08T02:15:00", // left out in New York
                "1893-04-01T00:03:00", // left out in Berlin, which went to its zone by some minutes
                "1899-12-31T23:59:59.999999999",
                "1970-01-01T00:00:00",
                "1582-10-15T00:00:00",
                "1500-02-28T12:00:00",
                "0001-01-01T00:00:00",
                "9999-12-31T23:59:59.999999999");
        LocalDateTime time = random.nextInt(3) == 0
                ? LocalDateTime.parse(special.get(random.nextInt(special.size())))
                : LocalDateTime.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000), ZoneOffset.UTC);
        return time.truncatedTo(precision);
    }

    private static <T> @Nullable T maybe(Random random, Supplier<T> value) {
        return random.nextInt(8) == 0 ? null : value.get();
    }

    private static Row row(int id, Random random, TestDatabase database) {
        Supplier<LocalDateTime> time = () -> time(random, database.precision());
        ChronoUnit ofClock = database.name().equals("Derby") ? ChronoUnit.SECONDS : database.precision();
        String text = List.of("", "it's", "ä€😀", "a\nb", "NULL", " ").get(random.nextInt(6));
        byte[] bytes = new byte[random.nextInt(5)];
        random.nextBytes(bytes);
        ZoneOffset offset = ZoneOffset.ofHoursMinutes(random.nextInt(12), random.nextInt(60));
        return new Row(
                id,
                maybe(random, () -> text),
                maybe(random, () -> "long ".repeat(random.nextInt(3_000))),
                maybe(random, () -> "x 9ä".charAt(random.nextInt(4))),
                maybe(random, () -> Kind.values()[random.nextInt(2)]),
                maybe(random, random::nextBoolean),
                maybe(random, () -> (byte) random.nextInt()),
                maybe(random, () -> (short) random.nextInt()),
                maybe(random, random::nextLong),
                maybe(random, random::nextFloat),
                maybe(random, random::nextDouble),
                maybe(random, () -> new BigDecimal(new BigInteger(90, random), 10)),
                maybe(random, () -> new BigInteger(60, random).negate()),
                maybe(random, () -> time.get().toLocalDate()),
                maybe(random, () -> time.get().toLocalTime().truncatedTo(ofClock)),
                maybe(random, time),
                maybe(random, () -> time.get().toInstant(ZoneOffset.UTC)),
                maybe(random, () -> time.get().toInstant(ZoneOffset.UTC)),
                maybe(random, () -> time.get().withYear(2000).atOffset(offset)),
                maybe(random, () -> time.get().withYear(2000).atZone(offset)),
                maybe(random, () -> new UUID(random.nextLong(), random.nextLong())),
                maybe(random, () -> new UUID(random.nextLong(), random.nextLong())),
                maybe(random, () -> bytes),
                maybe(random, bytes::clone),
                Optional.ofNullable(maybe(random, () -> text)),
                Optional.ofNullable(maybe(random, time)));
    }

    private static void assertSame(Row written, Row read, TestDatabase database) {
        RecordComponent[] components = Row.class.getRecordComponents();
        for (int i = 0; i < components.length; i++) {
            assertThat(read.values().get(i))
                    .as(components[i].getName() + " in " + database + ", "
                            + TimeZone.getDefault().getID())
                    .isEqualTo(kept(written.values().get(i), database));
        }
    }

    /** What a database has of a value. */
    private static @Nullable Object kept(@Nullable Object value, TestDatabase database) {
        if (!database.keepsOffsets() && value instanceof OffsetDateTime moment) {
            return moment.withOffsetSameInstant(ZoneOffset.UTC);
        }
        if (!database.keepsOffsets() && value instanceof ZonedDateTime moment) {
            return moment.withZoneSameInstant(ZoneOffset.UTC);
        }
        return value;
    }

    @Test
    void everyTypeThereAndBack() throws Exception {
        for (TestDatabase database : TestDatabase.all(directory)) {
            createTable(database);
            try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
                EngineSession session = cluster.session();
                Seeds.each("JdbcTypesTest#everyTypeThereAndBack", 3, seed -> {
                    Random random = new Random(seed);
                    List<String> zones = List.of("Europe/Berlin", "America/New_York", "UTC");
                    TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of(zones.get(random.nextInt(3)))));
                    List<Row> rows = new ArrayList<>();
                    for (int i = 0; i < 60; i++) {
                        rows.add(row(i, random, database));
                    }
                    database.execute("DELETE FROM everything");
                    session.of(rows).writeJdbc(database.connections()).insert("everything", Row.class);
                    List<Row> read = session.jdbc(database.connections(), "SELECT * FROM everything")
                            .records(Row.class)
                            .sortBy(Row::id)
                            .collect();
                    assertThat(read).hasSameSizeAs(rows);
                    for (int i = 0; i < rows.size(); i++) {
                        assertSame(rows.get(i), read.get(i), database);
                    }
                });
            }
        }
    }

    record Event(int id, Instant since) {}

    record Local(int id, @Nullable LocalDateTime since) {}

    @Test
    void aMomentInAColumnWithoutZoneIsOfUtcUnlessSaid() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        ZoneId berlin = ZoneId.of("Europe/Berlin");
        List<Event> twice = List.of(
                new Event(1, Instant.parse("2026-10-25T00:30:00Z")),
                new Event(2, Instant.parse("2026-10-25T01:30:00Z")));
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute("CREATE TABLE events (id INTEGER, since " + database.type("TIMESTAMP(9)") + ")");
                String query = "SELECT * FROM events";
                session.of(twice).writeJdbc(database.connections()).insert("events", Event.class);
                assertThat(session.jdbc(database.connections(), query)
                                .records(Event.class)
                                .collect())
                        .as(database.name())
                        .containsExactlyInAnyOrderElementsOf(twice);
                if (database.name().equals("SQLite")) {
                    continue; // It has the zone in the text.
                }
                assertThat(session.jdbc(database.connections(), query)
                                .records(Local.class)
                                .collect())
                        .as(database.name())
                        .containsExactlyInAnyOrder(
                                new Local(1, LocalDateTime.parse("2026-10-25T00:30:00")),
                                new Local(2, LocalDateTime.parse("2026-10-25T01:30:00")));
                assertThat(session.jdbc(database.connections(), query + " WHERE id = 1")
                                .zone(berlin)
                                .records(Event.class)
                                .collect())
                        .containsExactly(new Event(1, Instant.parse("2026-10-24T22:30:00Z")));
                assertThatThrownBy(() -> session.of(twice)
                                .writeJdbc(database.connections())
                                .zone(berlin)
                                .insert("events", Event.class))
                        .hasMessageContaining("component 'since' has the value '2026-10-25T01:30:00Z'")
                        .hasMessageContaining("occurs twice");
            }
        }
    }

    @Test
    void aLocalTimeInAColumnWithZoneIsOfTheProgramsZone() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        TestDatabase database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE events (id INTEGER, since " + database.type(TestDatabase.MOMENT) + ")");
        List<Local> summer = List.of(new Local(1, LocalDateTime.parse("2026-07-01T12:00:00")));
        List<Local> leftOut = List.of(new Local(1, LocalDateTime.parse("2026-03-29T02:30:00")));
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            session.of(summer).writeJdbc(database.connections()).insert("events", Local.class);
            String query = "SELECT * FROM events";
            assertThat(session.jdbc(database.connections(), query)
                            .records(Event.class)
                            .collect())
                    .containsExactly(new Event(1, Instant.parse("2026-07-01T10:00:00Z")));
            assertThat(session.jdbc(database.connections(), query)
                            .records(Local.class)
                            .collect())
                    .isEqualTo(summer);
            assertThatThrownBy(() -> session.of(leftOut)
                            .writeJdbc(database.connections())
                            .insert("events", Local.class))
                    .hasMessageContaining("daylight saving time skips 2026-03-29T02:30 in Europe/Berlin");
        }
    }

    @Test
    void digitsThatAColumnDoesNotKeepAreCutOff() throws Exception {
        List<Local> endOfYear = List.of(new Local(1, LocalDateTime.parse("2026-12-31T23:59:59.999999999")));
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            for (TestDatabase database : TestDatabase.all(directory)) {
                String type = database.type("TIMESTAMP(9)").replaceAll("\\(.*", "");
                database.execute("CREATE TABLE events (id INTEGER, since " + type + ")");
                cluster.session()
                        .of(endOfYear)
                        .writeJdbc(database.connections())
                        .insert("events", Local.class);
                assertThat(cluster.session()
                                .jdbc(database.connections(), "SELECT * FROM events")
                                .records(Local.class)
                                .first()
                                .since())
                        .as(database.name())
                        .isBetween(
                                LocalDateTime.parse("2026-12-31T23:59:59"),
                                endOfYear.get(0).since());
            }
        }
    }

    record Tagged(int id, List<String> tags) {}

    @SuppressWarnings("ArrayRecordComponent") // the same
    record Texts(byte[] id) {}

    record Days(LocalDateTime born) {}

    record Offsets(OffsetDateTime since) {}

    record Others(int nowhere) {}

    @Test
    void whatAColumnCannotHoldIsRefusedBeforeTheJob() throws Exception {
        TestDatabase database = TestDatabase.all(directory).get(0);
        database.execute("CREATE TABLE items (id VARCHAR(9), tags VARCHAR(9), born DATE, since TIMESTAMP)");
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            assertRefused(session.of(List.of(new Tagged(1, List.of()))), Tagged.class, database)
                    .hasMessageContaining("component 'tags'")
                    .hasMessageContaining("List<java.lang.String>")
                    .hasMessageContaining("column 'TAGS' (CHARACTER VARYING)");
            assertRefused(session.of(List.of(new Texts(new byte[1]))), Texts.class, database)
                    .hasMessageContaining("component 'id'");
            assertRefused(session.of(List.of(new Days(LocalDateTime.MIN))), Days.class, database)
                    .hasMessageContaining("column 'BORN' (DATE)");
            assertRefused(session.of(List.of(new Offsets(OffsetDateTime.MIN))), Offsets.class, database)
                    .hasMessageContaining("column 'SINCE' (TIMESTAMP)");
            assertRefused(session.of(List.of(new Others(1))), Others.class, database)
                    .hasMessageContaining("no column 'nowhere'")
                    .hasMessageContaining("ID, TAGS, BORN, SINCE");
            assertThatThrownBy(() -> session.jdbc(database.connections(), "SELECT * FROM items")
                            .records(Tagged.class))
                    .hasMessageContaining("component 'tags'");
            assertThat(cluster.events(EngineEvent.JobStarted.class)).isEmpty();
        }
    }

    private static <T> AbstractThrowableAssert<?, ?> assertRefused(
            Dataset<T> rows, Class<T> type, TestDatabase database) {
        return assertThatThrownBy(() -> rows.writeJdbc(database.connections()).insert("items", type))
                .isInstanceOf(EngineException.class);
    }

    record Numbers(int a, @Nullable BigInteger b, @Nullable Double c) {}

    @Test
    void numbersAreReadExactlyOrRefused() throws Exception {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute(
                        "CREATE TABLE numbers (a DECIMAL(9, 2), b DECIMAL(20, 2), c DECIMAL(9, 2))",
                        "INSERT INTO numbers VALUES (5.00, 12345678901234567, 0.1)",
                        "INSERT INTO numbers VALUES (5.50, NULL, NULL)");
                String query = "SELECT * FROM numbers WHERE a ";
                assertThat(session.jdbc(database.connections(), query + "= 5")
                                .records(Numbers.class)
                                .collect())
                        .as(database.name())
                        .containsExactly(new Numbers(5, new BigInteger("12345678901234567"), 0.1));
                assertThatThrownBy(() -> session.jdbc(database.connections(), query + "> 5")
                                .records(Numbers.class)
                                .collect())
                        .as(database.name())
                        .hasMessageContaining("column 'a' has the value '5.5");
            }
        }
    }

    /** SQLite would keep a part of the digits, and null for what is no number. */
    @Test
    void numbersThatSqliteWouldChangeAreRefused() throws Exception {
        TestDatabase database = TestDatabase.embedded("SQLite", "jdbc:sqlite:" + directory.resolve("numbers.db"));
        database.execute("CREATE TABLE numbers (a INTEGER, b NUMERIC, c REAL)");
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            for (Numbers row : List.of(
                    new Numbers(1, new BigInteger("12345678901234567890123"), null),
                    new Numbers(1, null, Double.NaN))) {
                assertThatThrownBy(() -> cluster.session()
                                .of(List.of(row))
                                .writeJdbc(database.connections())
                                .insert("numbers", Numbers.class))
                        .hasMessageContaining("can't hold");
            }
        }
    }

    @Test
    void mapsHaveValuesThatOutliveTheConnection() throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            EngineSession session = cluster.session();
            for (TestDatabase database : TestDatabase.all(directory)) {
                database.execute("CREATE TABLE mixed (text " + database.type("CLOB") + ", since "
                        + database.type("TIMESTAMP(9)") + ")");
                session.of(List.of(new Mixed("long", LocalDateTime.parse("2026-03-29T02:30:00"))))
                        .writeJdbc(database.connections())
                        .insert("mixed", Mixed.class);
                JdbcReader reader = session.jdbc(database.connections(), "SELECT * FROM mixed");
                boolean isText = database.name().equals("SQLite");
                assertThat(reader.javaTime().maps().first().values())
                        .as(database.name())
                        .containsExactly(
                                "long", isText ? "2026-03-29T02:30" : LocalDateTime.parse("2026-03-29T02:30:00"));
                if (!isText) {
                    assertThatThrownBy(() -> reader.maps().first())
                            .as(database.name())
                            .hasMessageContaining("2026-03-29T02:30")
                            .hasMessageContaining("javaTime()");
                }
                database.execute("DELETE FROM mixed");
                session.of(List.of(new Mixed("long", LocalDateTime.parse("2026-07-01T02:30:00"))))
                        .writeJdbc(database.connections())
                        .insert("mixed", Mixed.class);
                assertThat(reader.maps().first().values())
                        .as(database.name())
                        .containsExactly(
                                "long", isText ? "2026-07-01T02:30" : Timestamp.valueOf("2026-07-01 02:30:00"));
            }
        }
    }

    record Mixed(String text, LocalDateTime since) {}
}
