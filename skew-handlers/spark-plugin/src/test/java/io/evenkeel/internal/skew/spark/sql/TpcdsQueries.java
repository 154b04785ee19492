package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * Compares the TPC-DS queries with and without the extension. Their texts are read from the jar of Spark SQL's tests,
 * which must be on the class path. Stateless.
 */
public final class TpcdsQueries {

    /** Replaces the limit of 100, so that all rows are compared and ties at the limit do not matter. */
    private static final int LIMIT = 200_000;

    private static final Set<Integer> IN_TWO_PARTS = Set.of(14, 23, 24, 39);

    private static final Map<String, String> SETTINGS = Map.of(
            "spark.sql.codegen.wholeStage", "true",
            "spark.sql.codegen.factoryMode", "FALLBACK",
            "spark.sql.ansi.enabled", "false",
            "spark.sql.adaptive.advisoryPartitionSizeInBytes", "64k",
            "spark.sql.autoBroadcastJoinThreshold", "200",
            "spark.evenkeel.skew.cores", "8");

    private TpcdsQueries() {}

    /**
     * Takes the directories of the generated and of the skewed tables, and a pattern for the names of queries. Prints
     * for each query its name and its numbers of rows and of rewrites.
     */
    public static void main(String[] arguments) throws Exception {
        TwoSessions sessions = TwoSessions.SHARED;
        SETTINGS.forEach(sessions.plain().conf()::set);
        sessions.plain().conf().unset("spark.sql.constraintPropagation.enabled");
        sessions.plain().conf().unset("spark.sql.autoBroadcastJoinThreshold");
        TpcdsTables.define(sessions, Path.of(arguments[0]), Path.of(arguments[1]));
        for (String name : names().filter(name -> name.matches(arguments[2])).toList()) {
            String query = text(name);
            TwoSessions.Result expected = sessions.expected(() -> rows(sessions.plain(), query));
            TwoSessions.Result actual = sessions.actual(SETTINGS, () -> rows(sessions.extended(), query));
            actual.assertSameRows(expected, name);
            assertThat(actual.rows()).as(name).hasSizeLessThan(LIMIT);
            System.out.println(
                    name + " " + actual.rows().size() + " " + actual.rewrites().size());
        }
    }

    private static Stream<String> names() {
        return IntStream.rangeClosed(1, 99)
                .boxed()
                .flatMap(n -> IN_TWO_PARTS.contains(n) ? Stream.of("q" + n + "a", "q" + n + "b") : Stream.of("q" + n));
    }

    private static String text(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(TpcdsQueries.class.getResourceAsStream("/tpcds/" + name + ".sql"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?i)limit 100", "limit " + LIMIT);
        }
    }

    private static List<String> rows(SparkSession session, String query) {
        return session.sql(query).collectAsList().stream()
                .map(TpcdsQueries::text)
                .toList();
    }

    /** The last bits of a floating-point aggregate depend on the order of its rows. */
    private static String text(Row row) {
        return IntStream.range(0, row.length())
                .mapToObj(i -> row.get(i) instanceof Double value && Double.isFinite(value)
                        ? new BigDecimal(value, new MathContext(9))
                                .stripTrailingZeros()
                                .toString()
                        : String.valueOf(row.get(i)))
                .collect(Collectors.joining("|"));
    }
}
