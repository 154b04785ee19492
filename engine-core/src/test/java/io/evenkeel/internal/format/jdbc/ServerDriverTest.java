package io.evenkeel.internal.format.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.jdbc.ServerDriver.Column;
import io.evenkeel.internal.format.jdbc.ServerDriver.Product;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is asked of the drivers of databases that need a server. */
class ServerDriverTest {

    private static final TimeZone BEFORE = TimeZone.getDefault();

    /** Of SQL Server: {@code microsoft.sql.Types.DATETIMEOFFSET}. */
    private static final int DATETIMEOFFSET = -155;

    /** Of Oracle: {@code OracleTypes.TIMESTAMPTZ} and {@code TIMESTAMPLTZ}. */
    private static final int TIMESTAMPTZ = -101;

    private static final int TIMESTAMPLTZ = -102;

    /** A time that java.sql has not in the program's time zone. */
    private static final LocalDateTime LEFT_OUT = LocalDateTime.parse("2026-03-29T02:30:00.123456789");

    private static final LocalDate DAY = LocalDate.parse("1500-02-28");
    private static final LocalTime CLOCK = LocalTime.parse("02:30:00.123456789");
    private static final OffsetDateTime MOMENT = OffsetDateTime.parse("1899-12-31T23:59:59.123456789+01:00");

    record Days(LocalDate v) {}

    record Clocks(LocalTime v) {}

    record Locals(LocalDateTime v) {}

    record Offsets(OffsetDateTime v) {}

    record Instants(Instant v) {}

    @BeforeEach
    void setZone() {
        TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of("Europe/Berlin")));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(BEFORE);
    }

    private static Column column(String title, int type, int precision, int scale, Object value) {
        return new Column(title, type, precision, scale, value);
    }

    /** Types as the drivers name them, with a value in the class that each has for it, and what is sent of the value. */
    static Stream<Arguments> columns() {
        String day = "1500-02-28";
        String clock = "02:30:00.123456";
        String local = "2026-03-29T02:30:00.123456";
        String moment = "1899-12-31T23:59:59.123456";
        return Stream.of(
                // pgjdbc, PgResultSet.getObject(int, Class); the server keeps microseconds.
                Arguments.of(Product.POSTGRESQL, column("date", Types.DATE, 13, 0, DAY), day),
                Arguments.of(Product.POSTGRESQL, column("time", Types.TIME, 15, 6, CLOCK), clock),
                Arguments.of(Product.POSTGRESQL, column("timestamp", Types.TIMESTAMP, 29, 6, LEFT_OUT), local),
                Arguments.of(
                        Product.POSTGRESQL, column("timestamptz", Types.TIMESTAMP, 35, 6, MOMENT), moment + "+01:00"),
                // mysql-connector-j, ResultSetMetaData.getPrecision counts characters, and getScale is 0 for times.
                Arguments.of(Product.MYSQL, column("DATE", Types.DATE, 10, 0, DAY), day),
                Arguments.of(Product.MYSQL, column("TIME", Types.TIME, 17, 0, CLOCK), clock),
                Arguments.of(Product.MYSQL, column("TIME", Types.TIME, 10, 0, CLOCK), "02:30"),
                Arguments.of(Product.MYSQL, column("DATETIME", Types.TIMESTAMP, 26, 0, LEFT_OUT), local),
                Arguments.of(Product.MYSQL, column("DATETIME", Types.TIMESTAMP, 19, 0, LEFT_OUT), "2026-03-29T02:30"),
                Arguments.of(Product.MYSQL, column("TIMESTAMP", Types.TIMESTAMP, 26, 0, MOMENT), moment),
                // mariadb-connector-j, ColumnDecoder.getDecimals.
                Arguments.of(Product.MARIADB, column("DATE", Types.DATE, 10, 0, DAY), day),
                Arguments.of(Product.MARIADB, column("TIME", Types.TIME, 17, 6, CLOCK), clock),
                Arguments.of(Product.MARIADB, column("DATETIME", Types.TIMESTAMP, 26, 6, LEFT_OUT), local),
                Arguments.of(Product.MARIADB, column("TIMESTAMP", Types.TIMESTAMP, 26, 6, MOMENT), moment),
                // mssql-jdbc, SQLServerResultSet.getObject(int, Class); the server keeps seven digits.
                Arguments.of(Product.SQL_SERVER, column("date", Types.DATE, 10, 0, DAY), day),
                Arguments.of(Product.SQL_SERVER, column("time", Types.TIME, 16, 7, CLOCK), clock + "700"),
                Arguments.of(Product.SQL_SERVER, column("datetime2", Types.TIMESTAMP, 27, 7, LEFT_OUT), local + "700"),
                Arguments.of(
                        Product.SQL_SERVER,
                        column("datetimeoffset", DATETIMEOFFSET, 34, 7, MOMENT),
                        moment + "700+01:00"),
                // ojdbc: a DATE has a time of day and counts as Types.TIMESTAMP; the scale of times is their digits.
                Arguments.of(Product.ORACLE, column("DATE", Types.TIMESTAMP, 0, 0, LEFT_OUT), "2026-03-29T02:30"),
                Arguments.of(Product.ORACLE, column("TIMESTAMP", Types.TIMESTAMP, 0, 6, LEFT_OUT), local),
                Arguments.of(
                        Product.ORACLE,
                        column("TIMESTAMP WITH TIME ZONE", TIMESTAMPTZ, 0, 6, MOMENT),
                        moment + "+01:00"),
                Arguments.of(
                        Product.ORACLE,
                        column("TIMESTAMP WITH LOCAL TIME ZONE", TIMESTAMPLTZ, 0, 6, MOMENT),
                        moment + "+01:00"));
    }

    /** The times of MySQL and MariaDB are read in other ways, which {@code MariaDbTest} tests against a server. */
    static Stream<Arguments> columnsReadByClass() {
        return columns()
                .filter(each -> !Set.of(Product.MYSQL, Product.MARIADB).contains((Product) each.get()[0])
                        || ((Column) each.get()[1]).type() == Types.DATE);
    }

    private static JdbcSource<Map<String, Object>> maps(ServerDriver driver) {
        return JdbcSource.ofMaps(driver.connections(), "SELECT v FROM t", QueryCut.none(), true);
    }

    @ParameterizedTest
    @MethodSource("columnsReadByClass")
    void timesAreReadInTheClassThatTheDriverHasForThem(Product product, Column column) throws Exception {
        ServerDriver driver = new ServerDriver(product, column);
        JdbcSource<Map<String, Object>> source = maps(driver);
        try (Records<Map<String, Object>> rows = source.open(source.split(0), new RecordedTask(0, 0))) {
            assertThat(rows.tryAdvance(row -> {
                        assertThat(row).isEqualTo(Map.of("v", column.value()));
                        return true;
                    }))
                    .isTrue();
        }
        assertThat(driver.calls())
                .containsOnlyOnce("getObject(1, " + column.value().getClass().getSimpleName() + ")");
    }

    /** The call that sends a time of day or a timestamp. MySQL's driver gets a string with seconds. */
    private static String call(Product product, String time) {
        return product == Product.MYSQL
                ? "setString(1, " + time.replace('T', ' ') + (time.contains(".") ? "" : ":00") + ")"
                : "setObject(1, " + time + ")";
    }

    private static <T extends Record> List<String> written(ServerDriver driver, Class<T> type, T row) throws Exception {
        RowStatement<T> insert = RowStatement.insertInto(driver.connections(), "t", type, Zones.unlessSaid());
        driver.calls().clear();
        new JdbcOutput<>(
                        driver.connections(),
                        insert.sql(),
                        insert.binder(),
                        List.of(new CommitLedger("commits", "run")),
                        10,
                        false,
                        null)
                .run(new IteratorRecords<>(List.of(row).iterator()), new RecordedTask(0, 0));
        return driver.calls();
    }

    @ParameterizedTest
    @MethodSource("columns")
    void timesAreWrittenWithTheDigitsThatTheColumnKeeps(Product product, Column column, String sent) throws Exception {
        ServerDriver driver = new ServerDriver(product, column);
        Object value = column.value();
        List<String> calls;
        if (value instanceof LocalDate day) {
            calls = written(driver, Days.class, new Days(day));
        } else if (value instanceof LocalTime clock) {
            calls = written(driver, Clocks.class, new Clocks(clock));
        } else if (value instanceof LocalDateTime local) {
            calls = written(driver, Locals.class, new Locals(local));
        } else {
            calls = written(driver, Offsets.class, new Offsets((OffsetDateTime) value));
        }
        assertThat(calls)
                .containsOnlyOnce(value instanceof LocalDate ? "setObject(1, " + sent + ")" : call(product, sent));
    }

    @ParameterizedTest
    @EnumSource(Product.class)
    void aMomentIsSentInUtcWhateverTheProgramsZone(Product product) throws Exception {
        Instants row = new Instants(Instant.parse("2026-03-29T01:30:00Z"));
        String title = product == Product.MYSQL || product == Product.MARIADB ? "DATETIME" : "timestamp";
        ServerDriver plain = new ServerDriver(product, column(title, Types.TIMESTAMP, 26, 6, LEFT_OUT));
        assertThat(written(plain, Instants.class, row)).containsOnlyOnce(call(product, "2026-03-29T01:30"));
        ServerDriver zoned = new ServerDriver(product, column("x", Types.TIMESTAMP_WITH_TIMEZONE, 26, 6, MOMENT));
        assertThat(written(zoned, Instants.class, row))
                .as("MySQL and MariaDB take it in the session's zone")
                .containsOnlyOnce(call(product, title.equals("DATETIME") ? "2026-03-29T02:30" : "2026-03-29T01:30Z"));
    }

    @ParameterizedTest
    @EnumSource(Product.class)
    void noDriverHoldsAllRowsOrWaitsForThoseThatNobodyReads(Product product) throws Exception {
        for (boolean toTheEnd : new boolean[] {true, false}) {
            ServerDriver driver = new ServerDriver(product, column("date", Types.DATE, 10, 0, DAY));
            JdbcSource<Map<String, Object>> source = maps(driver);
            try (Records<Map<String, Object>> rows = source.open(source.split(0), new RecordedTask(0, 0))) {
                rows.forEachRemaining(row -> toTheEnd);
            }
            // MySQL, MariaDB and SQL Server send on, and their drivers read all of it when a result is closed.
            boolean keepsSending = product != Product.POSTGRESQL && product != Product.ORACLE;
            assertThat(driver.calls())
                    .contains("setAutoCommit(false)")
                    .anyMatch(call -> call.startsWith("executeQuery("))
                    .doesNotContain("all rows are held")
                    .endsWith("close()");
            assertThat(driver.calls().stream().anyMatch(call -> call.startsWith("abort(")))
                    .isEqualTo(keepsSending && !toTheEnd);
        }
    }

    @ParameterizedTest
    @EnumSource(Product.class)
    void aPartitionAndItsNoteAreOneTransaction(Product product) throws Exception {
        ServerDriver driver = new ServerDriver(product, column("date", Types.DATE, 10, 0, DAY));
        assertThat(written(driver, Days.class, new Days(DAY)))
                .containsSubsequence(
                        "setAutoCommit(false)",
                        "addBatch()",
                        "executeBatch()",
                        "prepareStatement(INSERT INTO commits (run, part) VALUES (?, ?))",
                        "executeUpdate()",
                        "commit()",
                        "close()");
    }

    record Texts(String v) {}

    @Test
    void wideRowsAreSentInSmallBatches() throws Exception {
        ServerDriver driver = new ServerDriver(Product.SQL_SERVER, column("text", Types.VARCHAR, 0, 0, ""));
        RowStatement<Texts> insert =
                RowStatement.insertInto(driver.connections(), "t", Texts.class, Zones.unlessSaid());
        List<Texts> rows = Collections.nCopies(5, new Texts("x".repeat(4 << 20)));
        new JdbcOutput<>(driver.connections(), insert.sql(), insert.binder(), List.of(), 1_000, false, null)
                .run(new IteratorRecords<>(rows.iterator()), new RecordedTask(0, 0));
        assertThat(Collections.frequency(driver.calls(), "executeBatch()")).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(Product.class)
    void theLedgerIsMadeAsTheDatabaseWantsIt(Product product) {
        ServerDriver driver = new ServerDriver(product, column("date", Types.DATE, 10, 0, DAY));
        String columns = " (run VARCHAR(36) NOT NULL, part INTEGER NOT NULL, PRIMARY KEY (run, part))";
        new LedgerTable("commits").prepare(driver.refusing("SELECT").connections());
        assertThat(driver.calls())
                .filteredOn(call -> call.startsWith("executeUpdate"))
                .singleElement()
                .asString()
                .startsWith("executeUpdate(CREATE TABLE commits" + columns);

        String placed = switch (product) {
            case POSTGRESQL -> "public.commits" + columns;
            case MYSQL, MARIADB -> "Shop.commits" + columns + " ENGINE=InnoDB";
            case SQL_SERVER -> "dbo.commits" + columns;
            case ORACLE -> "SHOP.commits" + columns;
        };
        assertThatThrownBy(() -> new LedgerTable("commits")
                        .prepare(driver.refusing("commits").connections()))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("\n    CREATE TABLE " + placed + "\n")
                .hasMessageContaining("The account writer needs SELECT, INSERT and DELETE");
    }
}
