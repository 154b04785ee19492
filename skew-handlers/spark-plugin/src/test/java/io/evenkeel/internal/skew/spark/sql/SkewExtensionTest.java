package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.skew.diagnosis.judge.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSessionExtensions;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.adaptive.AdaptiveSparkPlanExec;
import org.apache.spark.sql.execution.adaptive.QueryStageExec;
import org.apache.spark.sql.execution.joins.SortMergeJoinExec;
import org.apache.spark.sql.functions;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.util.LongAccumulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each rule, its switch and the guards. The tests tagged {@code slow} repeat the basic ones for more plans. */
@Tag("integration")
class SkewExtensionTest {

    private static final String FULL_JOIN = "select a.k, a.v, b.id from hot a full join dim b on a.k = b.k";
    private static final String RUNNING_SUM = "select k, id, sum(v) over (partition by k order by t) from ";

    private final TwoSessions sessions = TwoSessions.SHARED;

    @Test
    void aRewriteIsLoggedWithItsOperatorKeyAndLargestTask() {
        assertThat(sessions.compare(FULL_JOIN, Map.of()).log())
                .singleElement()
                .asString()
                .matches(
                        "Evenkeel split SortMergeJoin FullOuter: key 0 \\(\\d+ rows\\); largest task .* before, .* after;.*");
    }

    @Test
    void aDryRunReportsRedactedKeysAndKeepsThePlan() {
        Dataset<Row> query = sessions.extended().sql(FULL_JOIN);
        Map<String, String> settings =
                Map.of("spark.evenkeel.skew.dryRun", "true", "spark.evenkeel.redactKeys", "true");

        assertThat(sessions.actual(settings, () -> TwoSessions.rows(query)).log())
                .singleElement()
                .asString()
                .startsWith("Evenkeel would split SortMergeJoin FullOuter: key " + Words.hash("0"));
        SparkPlan plan = ((AdaptiveSparkPlanExec) query.queryExecution().executedPlan()).executedPlan();
        assertThat(Plans.nodes(plan instanceof QueryStageExec stage ? stage.plan() : plan))
                .anyMatch(SortMergeJoinExec.class::isInstance)
                .noneMatch(SplitExec.class::isInstance);
    }

    @Test
    @Tag("slow")
    void aDryRunDoesNotPromiseAJoinThatCannotBeBuilt() {
        String query = "select a.id, b.n from hot a join (select k, rank() over (partition by k order by t) n"
                + " from warm) b on a.k = b.k";

        assertThat(sessions.compare(query, Map.of("spark.evenkeel.skew.dryRun", "true"))
                        .log())
                .singleElement()
                .asString()
                .contains("keeps Spark's plan", "a side of the join may differ");
    }

    @Test
    void metricsThatAreObservedBeforeARewrittenStageAreReported() {
        Dataset<Row> query = sessions.extended()
                .table("hot")
                .observe("input", functions.expr("count(*)"))
                .join(sessions.extended().table("dim"), "k", "full");

        assertThat(sessions.actual(Map.of(), () -> TwoSessions.rows(query)).rewrites())
                .hasSize(1);
        assertThat(query.queryExecution().observedMetrics().apply("input").getLong(0))
                .isEqualTo(400);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {RUNNING_SUM + "hot", "select /*+ repartition(3) */ * from (" + RUNNING_SUM + "hot)"})
    void aRandomSplitHasEachRowOnce(String query) {
        // As with large tables, the bounds of a range partitioning come from a small part of the rows.
        TwoSessions.Result result = sessions.actual(
                Map.of("spark.sql.execution.rangeExchange.sampleSizePerPartition", "2"),
                () -> sessions.extended().sql(query).randomSplitAsList(new double[] {0.5, 0.5}, 1).stream()
                        .flatMap(part -> TwoSessions.rows(part).stream())
                        .toList());

        result.assertSameRows(sessions.expected(query), query);
        assertThat(result.log()).hasSize(2).allMatch(line -> line.contains("a sample depends on its partitioning"));
    }

    @Test
    @Tag("slow")
    void aRandomSplitHasEachRowOnceIfASubqueryHasWrittenItsShuffles() {
        String query = "with w as (select id, row_number() over (partition by k order by id) r"
                + " from (select /*+ repartition(3, id) */ k, id from hot))"
                + " select /*+ repartition(3) */ * from w union all"
                + " select /*+ repartition(2) */ -1 - id, 0 from range(1) where id < (select max(r + id) from w)";

        TwoSessions.Result result = sessions.actual(
                Map.of("spark.sql.execution.rangeExchange.sampleSizePerPartition", "2"),
                () -> sessions.extended().sql(query).randomSplitAsList(new double[] {0.5, 0.5}, 1).stream()
                        .flatMap(part -> TwoSessions.rows(part).stream())
                        .toList());

        result.assertSameRows(sessions.expected(query), query);
        assertThat(result.rewrites()).as("the subquery of each part").hasSize(2);
        assertThat(result.log()).anyMatch(line -> line.contains("a sample depends on its partitioning"));
    }

    @Test
    @Tag("slow")
    void aWindowHasTheSamePartitionsInEachRun() {
        String query = RUNNING_SUM + "hot";
        List<TwoSessions.Result> runs = Stream.generate(() -> sessions.actual(
                        Map.of("spark.sql.execution.rangeExchange.sampleSizePerPartition", "2"),
                        () -> sessions.extended().sql(query).javaRDD().glom().collect().stream()
                                .map(Object::toString)
                                .toList()))
                .limit(2)
                .toList();

        assertThat(runs).allSatisfy(run -> assertThat(run.rewrites()).hasSize(1));
        assertThat(runs.get(1).rows()).isEqualTo(runs.get(0).rows());
    }

    @Test
    @Tag("slow")
    void theSettingsOfTheSessionApplyToAnActionOnTheRdd() {
        String query = "select a.k, sum(%s) from hot a join dim b on a.k = b.k group by a.k";

        TwoSessions.Result result = sessions.actual(
                Map.of("spark.sql.mapKeyDedupPolicy", "LAST_WIN"),
                () -> sessions
                        .extended()
                        .sql(query.formatted("map_values(map(a.k, b.id, b.k, a.id))[0]"))
                        .javaRDD()
                        .collect()
                        .stream()
                        .map(row -> row.mkString("|"))
                        .toList());

        result.assertSameRows(sessions.expected(query.formatted("a.id")), query);
        assertThat(result.rewrites()).hasSize(1);
    }

    @Test
    void aBalancedQueryRunsNoExtraJob() {
        String query = "select a.v, b.v from even a full join even b on a.k = b.k + 1";

        assertThat(jobs(query, Map.of())).isEqualTo(jobs(query, Map.of("spark.evenkeel.skew.enabled", "false")));
    }

    @Test
    void anUnknownVersionOfSparkGetsNoRules() {
        TwoSessions.Result result = sessions.actual(
                Map.of(),
                () -> List.of(String.valueOf(ExtensionRules.install(new SparkSessionExtensions(), "4.10.0"))));

        assertThat(result.rows()).containsExactly("false");
        assertThat(result.log()).singleElement().asString().contains("is disabled", "this is 4.10.0");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "joins | select * from nulls a full join dim b on a.k = b.k",
                "joins | select * from dim a left join hot b on a.k = b.k and a.v < b.v",
                "joins | select * from dim a anti join hot b on a.k = b.k and a.v > b.v + 45",
                "joins | select * from dim a semi join (select if(id % 9 = 0, id, 0) k from range(0, 4000, 1, 3)) b using (k)",
                "joins | select * from hot a full join warm b on a.k = b.k",
                "afterJoins | select a.k, sum(a.v + b.v) from hot a join dim b on a.k = b.k group by a.k",
                "afterJoins | select * from hot a join dim b on a.k = b.k left join even c on a.k = c.k",
                "afterJoins | select b.v, rank() over (partition by a.k order by a.t) from hot a join dim b using (k)",
                "windows | select k, lag(v) over (partition by k order by id) from hot",
                "windows | select id, avg(v) over (partition by k), avg(v * 0.5) over (partition by k) from hot",
                "windows | select id, rank() over w, dense_rank() over w, percent_rank() over w, cume_dist() over w,"
                        + " sum(v) over w, count(v) over w, max(string(id)) over w, sum(v * 0.125) over w,"
                        + " sum(cast(v as decimal(8, 1))) over w from hot window w as (partition by k order by t)",
                "windows | select id, row_number() over w, ntile(7) over w, lag(v, 40, -1) over w,"
                        + " lead(string(id), 3, '') over w from hot window w as (partition by k order by t desc, id)",
                "sorts | select * from hot order by k",
                "collectionSizes | select k, size(collect_set(id)), size(collect_list(md5(string(id)))) from hot group by k"
            })
    void eachRuleHasASwitch(String rule, String query) {
        String setting = "spark.evenkeel.skew." + rule;

        assertThat(sessions.compare(query, Map.of()).rewrites()).isNotEmpty();
        assertThat(sessions.compare(query, Map.of(setting, "false")).log())
                .singleElement()
                .asString()
                .endsWith(setting + " is false");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "not deterministic | select * from (select * from hot where rand() < 2 * id + 1) a full join dim b using (k)",
                "not deterministic | select a.v, rand() > -a.id - 1 from hot a full join dim b on a.k = b.k",
                "may rely on its partitioning | select /*+ repartition(k) */ k, id, rank() over (partition by k order by t) from hot",
                "depends on its partitioning | select *, rand(1) > -id - 1 from (select /*+ repartition(3) */ id,"
                        + " rank() over (partition by k order by t) from hot)",
                "in a fixed order | select k, id, sum(v / 3) over (partition by k order by id) from hot",
                "may differ | " + RUNNING_SUM + "(select k, id, first(t) t, first(v) v from hot group by k, id)",
                "a side of the join may differ | select a.id, b.n from hot a join (select k, rank() over"
                        + " (partition by k order by t) n from warm) b on a.k = b.k",
                "tie in the window | select id, rank() over (partition by k order by k + 1) from hot"
            })
    void aGuardKeepsSparksPlanAndSaysWhy(String reason, String query) {
        assertThat(sessions.compare(query, Map.of()).log())
                .singleElement()
                .asString()
                .contains("keeps Spark's plan", reason);
    }

    @Test
    @Tag("slow")
    void aRepartitionThatSparkRemovedStillOrdersACollectedList() {
        String query = "select string(k), hash(collect_list(id)), first(id) from (select a.k, a.id"
                + " from hot a join dim b on a.k = b.k distribute by k sort by id desc) group by 1";

        assertThat(sessions.compare(query, Map.of()).log().get(0)).contains("may rely on its partitioning");
    }

    @Test
    void tiesStayInOneChunkThatAnUnorderedWindowLeavesForTheNext() {
        String query = "select id, sum(c) over (partition by k order by t)"
                + " from (select a.k, a.t, a.id, count(*) over (partition by a.k, a.t) c"
                + " from (select k, id, t % 5 t from hot) a join dim b on a.k = b.k)";

        assertThat(sessions.compare(query, Map.of()).rewrites())
                .singleElement()
                .asString()
                .contains("Window");
    }

    /** Spark generates code by default; the other tests switch that off to save time. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from hot a full join warm b on a.k = b.k and a.v < b.v - 20",
                "select a.k, b.k, a.t from (select k, t % 2 t from hot) a full join (select k, t % 3 t from warm) b"
                        + " on a.k = b.k and a.t > b.t",
                "select * from nulls a full join dim b on a.k <=> b.k",
                "select a.id, b.s from hot a join (select k, sum(v / 4) s from warm group by k) b on a.k = b.k",
                "select a.k, sum(a.v / 4 + b.v) from hot a join dim b on a.k = b.k group by a.k",
                "select * from (select *, if(k = 0, null, id) j from hot) a full join dim b on a.k = b.k and a.j = b.id",
                "select a.id, b.id from (select id, if(k = 0, if(id % 2 = 0, double('NaN'), -double('NaN')), k) k"
                        + " from hot) a full join (select id, if(k = 0, double('NaN'), k) k from dim) b on a.k = b.k",
                "select a.id, b.id from hot a full join dim b on a.k = b.k and a.v > (select avg(v) from even)",
                "select id, rank() over (partition by k order by x) from (select k, id, case id % 7 when 0 then"
                        + " double('NaN') when 1 then double('-0.0') when 2 then 0d else v end x from hot)",
                "select id, lag(array(v, t), 2) over w, lead(named_struct('a', string(v)), 100) over w,"
                        + " lag(v, -3) over w, ntile(1000) over w from hot window w as (partition by k order by id)"
            })
    void edgeCasesWithGeneratedCode(String query) {
        Map<String, String> generated =
                Map.of("spark.sql.codegen.wholeStage", "true", "spark.sql.codegen.factoryMode", "FALLBACK");

        assertThat(sessions.compare(query, generated).rewrites()).isNotEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from hot a full join warm b on a.k = b.k and a.v < b.v - 20",
                "select k, t, row_number() over (partition by k order by t) from hot",
                RUNNING_SUM + "hot",
                "select * from hot order by k"
            })
    void aRewrittenStageReturnsTheSameRowsAfterAllShufflesAreLost(String query) {
        TwoSessions.Result result = sessions.actual(Map.of(), () -> {
            JavaRDD<Row> rows = sessions.extended().sql(query).javaRDD();
            rows.collect();
            var tracker = (MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker();
            tracker.removeOutputsOnExecutor(SparkEnv.get().executorId());
            return rows.collect().stream().map(row -> row.mkString("|")).toList();
        });

        assertThat(result.rewrites()).hasSize(1);
        assertThat(result.sortedRows()).isEqualTo(sessions.expected(query).sortedRows());
    }

    @Test
    @Tag("slow")
    void anAggregationThatSparkMergedIntoOneStepIsSplitAgain() {
        String query = "select a.k, avg(a.v), count(*) from hot a join dim b on a.k = b.k group by a.k";

        assertThat(sessions.compare(query, Map.of("spark.sql.execution.replaceHashWithSortAgg", "true"))
                        .rewrites())
                .singleElement()
                .asString()
                .contains("SortAggregate");
    }

    @Test
    @Tag("slow")
    void oneCoreGainsNothing() {
        Map<String, String> oneCore = Map.of("spark.evenkeel.skew.cores", "1");

        assertThat(jobs(FULL_JOIN, oneCore)).isEqualTo(jobs(FULL_JOIN, Map.of("spark.evenkeel.skew.enabled", "false")));
    }

    @Test
    @Tag("slow")
    void anInvalidSettingDoesNotFailTheQuery() {
        TwoSessions.Result result = sessions.actual(FULL_JOIN, Map.of("spark.evenkeel.skew.cores", "many"));

        assertThat(result.sortedRows()).isEqualTo(sessions.expected(FULL_JOIN).sortedRows());
        assertThat(result.log().get(0)).contains("keeps Spark's plan", "spark.evenkeel.skew.cores");
    }

    @Test
    @Tag("slow")
    void aSumThatOverflowsOnlyWithinAChunkDoesNotFailTheQuery() {
        // The sum of the hot key falls to -9e18 at its first row, then rises twice by 8e18.
        String query = "select id, sum(x) over (partition by k order by id) from (select k, id,"
                + " case when id = 0 then -9000000000000000000 when id in (120, 121) then 8000000000000000000"
                + " else 0 end x from clustered)";

        TwoSessions.Result result = sessions.actual(query, Map.of("spark.sql.ansi.enabled", "true"));

        assertThat(result.sortedRows()).isEqualTo(sessions.expected(query).sortedRows());
        assertThat(result.log().get(0)).contains("keeps Spark's plan", "overflow");
    }

    @Test
    @Tag("slow")
    void aSumThatOverflowsStillFailsInAnsiMode() {
        String query = "select sum(if(k = 0, 50000000000000000, id)) over (partition by k order by id) from clustered";

        assertThatThrownBy(() -> sessions.actual(query, Map.of("spark.sql.ansi.enabled", "true")))
                .hasStackTraceContaining("ARITHMETIC_OVERFLOW");
    }

    @Test
    @Tag("slow")
    void equalStagesAreStillComputedOnce() {
        String query = "with j as (select a.id + 1 x from hot a full join dim b on a.k = b.k)"
                + " select * from j a join j b on a.x = b.x";

        assertThat(sessions.compare(query, Map.of()).rewrites()).hasSize(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "select * from j union all select * from j",
                "select (select s from j order by s, g limit 1), (select s from j order by s desc, g limit 1)"
            })
    void aSortedStageThatIsUsedTwiceRunsOnce(String uses) {
        LongAccumulator calls = sessions.extended().sparkContext().longAccumulator();
        UDF1<Long, Long> counted = value -> {
            calls.add(1);
            return value;
        };
        sessions.extended().udf().register("counted", counted, DataTypes.LongType);
        String query = "with j as (select pmod(r, 9) g, sum(%s(bigint(r))) s"
                + " from (select row_number() over (partition by k order by id) r from hot) group by 1) " + uses;

        TwoSessions.Result result = sessions.actual(query.formatted("counted"), Map.of());

        result.assertSameRows(sessions.expected(query.formatted("bigint")), query);
        assertThat(result.rewrites()).hasSize(1);
        assertThat(calls.sum()).isEqualTo(400);
    }

    @Test
    @Tag("slow")
    void aSortWithinPartitionsThatSparkRemovedStillHolds() {
        Dataset<Row> query = sessions.extended()
                .sql("select k, id, rank() over (partition by k order by id) from hot sort by k, id");
        List<String> rewrites = sessions.actual(Map.of(), () -> {
                    for (List<Row> partition : query.javaRDD().glom().collect()) {
                        assertThat(partition)
                                .isSortedAccordingTo(
                                        Comparator.<Row>comparingLong(row -> row.isNullAt(0) ? -1 : row.getLong(0))
                                                .thenComparingLong(row -> row.getLong(1)));
                    }
                    return List.of();
                })
                .rewrites();

        assertThat(rewrites).hasSize(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyOnRequestDoesAHotValueOfAWriteGetSeveralFiles(boolean isOn, @TempDir Path directory) throws IOException {
        String output = directory.resolve("out").toString();
        TwoSessions.Result result =
                sessions.actual(isOn ? Map.of("spark.evenkeel.skew.writes", "true") : Map.of(), () -> {
                    Dataset<Row> rows = sessions.extended().sql("select id, v, k % 3 c from hot");
                    rows.repartition(rows.col("c")).write().partitionBy("c").json(output);
                    return TwoSessions.rows(sessions.extended().read().json(output));
                });

        assertThat(result.sortedRows())
                .isEqualTo(sessions.expected("select id, v, k % 3 from hot").sortedRows());
        assertThat(result.rewrites()).hasSize(isOn ? 1 : 0);
        try (Stream<Path> files = Files.list(Path.of(output, "c=0"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".json")).count() > 1)
                    .isEqualTo(isOn);
        }
    }

    /** Returns how many jobs a query runs. */
    private int jobs(String query, Map<String, String> settings) {
        AtomicInteger nextJobId =
                sessions.extended().sparkContext().dagScheduler().nextJobId();
        int before = nextJobId.get();
        assertThat(sessions.actual(query, settings).log()).isEmpty();
        return nextJobId.get() - before;
    }
}
