package io.evenkeel.internal.scheduler.local;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.jdbc.ConnectionFactory;
import io.evenkeel.testing.SampleColumn;
import io.evenkeel.testing.SampleRows;
import io.evenkeel.testing.SampleRows.Kind;
import io.evenkeel.testing.SampleRows.Shape;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the engine inserts, it reads back equal: all types that a database holds, in all kinds of row classes. */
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
}
