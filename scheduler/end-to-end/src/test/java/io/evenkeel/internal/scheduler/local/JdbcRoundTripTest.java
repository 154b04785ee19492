package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.jdbc.JdbcSource;
import io.evenkeel.internal.format.jdbc.QueryCut;
import io.evenkeel.internal.format.jdbc.Zones;
import io.evenkeel.internal.record.DecimalType;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.testing.SampleColumn;
import io.evenkeel.testing.SampleRows;
import io.evenkeel.testing.SampleRows.Kind;
import io.evenkeel.testing.SampleRows.Shape;
import io.evenkeel.testing.Seeds;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the engine inserts, it reads back equal: all types that a database holds, in all kinds of row classes. */
@Tag("integration")
class JdbcRoundTripTest {

    @Test
    void rowsComeBackEqual(@TempDir Path directory) throws Exception {
        List<SampleColumn> columns = Stream.of(SampleColumn.scalars(1), SampleColumn.converted(), SampleColumn.nested())
                .flatMap(List::stream)
                .filter(column -> !column.sql().isEmpty())
                .toList();
        List<Shape> shapes = Stream.concat(
                        Stream.of(new Shape(Kind.RECORD, SampleColumn.scalars(1))), SampleRows.allKinds(columns))
                .toList();
        String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        TestDatabase database = TestDatabase.embedded("H2", url);
        ConnectionFactory connections = () -> DriverManager.getConnection(url);
        SampleRows.with(shapes, directory, classes -> {
            try (EngineSession session =
                    EngineSession.builder().master("local[2]").build()) {
                Seeds.each("JdbcRoundTripTest", 1, seed -> {
                    for (SampleRows sample : classes) {
                        String definitions = IntStream.range(0, sample.columns().size())
                                .mapToObj(i -> ", c" + i + " "
                                        + sample.columns().get(i).sql())
                                .collect(Collectors.joining());
                        database.execute("DROP TABLE IF EXISTS t");
                        database.execute("CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY" + definitions + ")");
                        List<Object> rows = sample.rows(new Random(seed), sample.equals(classes.get(0)) ? 1_100 : 60);
                        session.of(rows).coalesce(1).writeJdbc(connections).insert("t", sample.type());
                        sample.assertEqual(
                                "JDBC",
                                session.jdbc(connections, "SELECT * FROM t ORDER BY id")
                                        .records(sample.type())
                                        .collect(),
                                rows);
                    }
                    database.execute("DROP ALL OBJECTS");
                });
            }
        });
    }

    record Price(BigDecimal amount, BigDecimal third) {}

    @Test
    void decimalsOfTablesKeepTheirType() throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        try (Connection keepsOpen = DriverManager.getConnection(url);
                Statement statement = keepsOpen.createStatement()) {
            statement.execute("CREATE TABLE prices (amount DECIMAL(12, 2))");
            JdbcSource<Price> source = JdbcSource.ofRecords(
                    () -> DriverManager.getConnection(url),
                    "SELECT amount, amount / 3 AS third FROM prices",
                    QueryCut.none(),
                    Price.class,
                    Zones.unlessSaid());
            assertThat(source.decimalTypes().types()).isEqualTo(Map.of(List.of("amount"), new DecimalType(12, 2)));
        }
    }

    @Test
    void decimalsOfDuckDbKeepTheirTypeWithoutATableName() throws Exception {
        String url = "jdbc:h2:mem:" + UUID.randomUUID();
        JdbcSource<Price> source = JdbcSource.ofRecords(
                () -> asDuckDb(Connection.class, DriverManager.getConnection(url)),
                "SELECT CAST(1 AS DECIMAL(6, 2)) AS amount, CAST(1 AS DECIMAL(9, 4)) AS third",
                QueryCut.none(),
                Price.class,
                Zones.unlessSaid());
        assertThat(source.decimalTypes().types())
                .isEqualTo(Map.of(List.of("amount"), new DecimalType(6, 2), List.of("third"), new DecimalType(9, 4)));
    }

    /** Gives a connection the name of DuckDB's driver. */
    private static <T> T asDuckDb(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                JdbcRoundTripTest.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getDriverName" -> "DuckDBJ";
                    case "getMetaData" -> asDuckDb(DatabaseMetaData.class, method.invoke(target, arguments));
                    default -> method.invoke(target, arguments);
                }));
    }
}
