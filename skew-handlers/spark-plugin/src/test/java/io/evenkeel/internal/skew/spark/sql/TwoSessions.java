package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.spark.SkewExtension;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.logging.log4j.core.config.Property;
import org.apache.spark.scheduler.LiveListenerBus;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * A session with the extension and one without it, on one local Spark that lives as long as the JVM. Both have tables
 * with the columns {@code k}, {@code id}, {@code t} and {@code v}, and limits so low that these tiny tables are skewed.
 */
final class TwoSessions {

    private static final String LOGGER = "io.evenkeel.spark.SkewExtension";

    private static final Map<String, String> DEFAULTS = Map.of(
            "spark.sql.shuffle.partitions", "7",
            "spark.sql.adaptive.advisoryPartitionSizeInBytes", "600",
            "spark.sql.adaptive.coalescePartitions.minPartitionSize", "1",
            "spark.sql.autoBroadcastJoinThreshold", "-1",
            "spark.sql.codegen.wholeStage", "false",
            "spark.sql.codegen.factoryMode", "NO_CODEGEN",
            "spark.evenkeel.skew.cores", "8");

    static final TwoSessions SHARED = new TwoSessions();

    /** What a query returned, and what the extension logged. */
    record Result(List<String> rows, List<String> log) {

        List<String> sortedRows() {
            return rows.stream().sorted().toList();
        }

        /** Asserts that the rows are the expected ones in some order, and that the extension did not fail. */
        void assertSameRows(Result expected, String query) {
            String description = query + " logged " + log;
            assertThat(log).as(description).noneMatch(line -> line.contains("unexpected"));
            assertThat(sortedRows()).as(description).isEqualTo(expected.sortedRows());
        }

        List<String> rewrites() {
            return log.stream()
                    .filter(line -> line.startsWith("Evenkeel split "))
                    .toList();
        }
    }

    private final List<String> log = new CopyOnWriteArrayList<>();
    private final SparkSession plain;
    private final SparkSession extended;

    private TwoSessions() {
        plain = SparkSession.builder()
                .master("local[2]")
                .config("spark.ui.enabled", "false")
                .config("spark.driver.host", "127.0.0.1")
                .config("spark.driver.bindAddress", "127.0.0.1")
                .config("spark.buffer.pageSize", "64k")
                .config("spark.shuffle.sort.bypassMergeThreshold", "1")
                .config("spark.broadcast.compress", "false")
                .config("spark.broadcast.checksum", "false")
                .config("spark.shuffle.checksum.enabled", "false")
                .config("spark.sql.ui.explainMode", "simple")
                .config("spark.sql.maxPlanStringLength", "0")
                .config("spark.sql.warehouse.dir", "target/spark-warehouse")
                .getOrCreate();
        plain.sparkContext().setLogLevel("ERROR");
        SparkSession.clearActiveSession();
        SparkSession.clearDefaultSession();
        extended = SparkSession.builder().withExtensions(new SkewExtension()).getOrCreate();
        DEFAULTS.forEach(extended.conf()::set);
        DEFAULTS.forEach(plain.conf()::set);
        plain.conf().set("spark.sql.adaptive.enabled", "false");
        plain.conf().set("spark.sql.constraintPropagation.enabled", "false");
        plain.conf().set("spark.sql.shuffle.partitions", "1");
        // The listeners that collect the status for Spark's UI cost time, and no test reads it.
        LiveListenerBus bus = plain.sparkContext().listenerBus();
        List.copyOf(bus.listeners()).forEach(bus::removeListener);
        captureLog();
        table("even", 400, 3, "id");
        table("hot", 400, 3, "if(h < 65, 0, h)");
        table("nulls", 400, 3, "if(h < 65, null, h)");
        table("several", 500, 4, "case when h < 35 then 0 when h < 60 then 1 when h < 85 then null else h end");
        table("clustered", 400, 2, "if(id < 200, 0, h)");
        table("dim", 100, 2, "if(id % 10 = 9, null, id)");
        table("sparse", 50, 1, "1 + 2 * id");
        table("warm", 40, 2, "if(id % 4 = 0, 0, id * 2 + 1)");
    }

    private void captureLog() {
        Configurator.setLevel(LOGGER, Level.DEBUG);
        AbstractAppender appender = new AbstractAppender("test", null, null, true, Property.EMPTY_ARRAY) {
            @Override
            public void append(LogEvent event) {
                log.add(event.getMessage().getFormattedMessage()
                        + (event.getThrown() == null
                                ? ""
                                : ": " + Arrays.toString(event.getThrown().getStackTrace())));
            }
        };
        appender.start();
        var logger = (org.apache.logging.log4j.core.Logger) LogManager.getLogger(LOGGER);
        logger.addAppender(appender);
        logger.setAdditive(false);
    }

    /** Defines a table. Its key is a function of {@code id} and of {@code h}, which is random from 0 to 99. */
    private void table(String name, int rows, int partitions, String key) {
        String query = "select bigint(" + key + ") k, id, nullif(pmod(hash(id, 1), 40), 7) t,"
                + " nullif(bigint(pmod(hash(id, 2), 50)) - 10, 3) v from (select id, pmod(hash(id, " + rows
                + "), 100) h from range(0, " + rows + ", 1, " + partitions + "))";
        define(name, session -> session.sql(query));
    }

    /** Defines a table in both sessions. */
    void define(String name, Function<SparkSession, Dataset<Row>> rows) {
        rows.apply(plain).createOrReplaceTempView(name);
        rows.apply(extended).createOrReplaceTempView(name);
    }

    SparkSession plain() {
        return plain;
    }

    SparkSession extended() {
        return extended;
    }

    Result expected(String query) {
        return expected(() -> rows(plain.sql(query)));
    }

    Result expected(Supplier<List<String>> action) {
        return run(plain, Map.of(), action);
    }

    Result actual(String query, Map<String, String> settings) {
        return actual(settings, () -> rows(extended.sql(query)));
    }

    Result actual(Map<String, String> settings, Supplier<List<String>> action) {
        return run(extended, settings, action);
    }

    /** Asserts that a query has the same rows with and without the extension, which must not have failed. */
    Result compare(String query, Map<String, String> settings) {
        Result actual = actual(query, settings);
        actual.assertSameRows(expected(query), query + " with " + settings);
        return actual;
    }

    static List<String> rows(Dataset<Row> query) {
        return query.collectAsList().stream().map(row -> row.mkString("|")).toList();
    }

    /**
     * Returns the rows of a query without reporting it to Spark's SQL listeners, for which Spark would render the plan
     * after each stage. The tasks then get the session's settings only from here.
     */
    static List<String> unreportedRows(SparkSession session, String query) {
        Properties before = session.sparkContext().getLocalProperties();
        Properties settings = new Properties();
        session.conf().getAll().foreach(setting -> settings.put(setting._1(), setting._2()));
        session.sparkContext().setLocalProperties(settings);
        try {
            return Arrays.stream(
                            session.sql(query).queryExecution().executedPlan().executeCollectPublic())
                    .map(row -> row.mkString("|"))
                    .toList();
        } finally {
            session.sparkContext().setLocalProperties(before);
        }
    }

    private Result run(SparkSession session, Map<String, String> settings, Supplier<List<String>> action) {
        SparkSession.setActiveSession(session);
        settings.forEach(session.conf()::set);
        log.clear();
        try {
            return new Result(action.get(), List.copyOf(log));
        } finally {
            for (String key : settings.keySet()) {
                session.conf().unset(key);
                if (DEFAULTS.containsKey(key)) {
                    session.conf().set(key, DEFAULTS.get(key));
                }
            }
        }
    }
}
