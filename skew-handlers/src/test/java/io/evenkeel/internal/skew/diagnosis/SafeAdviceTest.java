package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.RemedyKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Advice for skew keeps the type and condition of a join, and the directions of a sort. */
class SafeAdviceTest {

    private static final int OUTPUT = 3;

    private static Remedy remedy(String operator, boolean explodes) {
        String partitioning = operator.startsWith("Sort ") ? "range" : "hash";
        PlanText exchange = PlanText.of("Exchange", "Exchange " + partitioning + "partitioning(k#1, 8)")
                .with("records read=1");
        PlanText plan = PlanText.of(operator.substring(0, operator.indexOf(' ')), operator, exchange)
                .with("number of output rows=" + OUTPUT);
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 8).query(0, plan, 1);
        for (int i = 0; i < 8; i++) {
            log.task(1, i)
                    .took(i == 0 ? 60_000 : 2_000)
                    .read(i == 0 && !explodes ? 900_000 : 20_000, 0)
                    .counted(OUTPUT, i == 0 && explodes ? 25_000_000 : 9_000)
                    .add();
        }
        return Verdicts.stage(log.sqlStage(1, 8, 0, 60_000, "[0]", 1, OUTPUT).end(61_000))
                .remedy()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [k#1, d#2], [id#3, d#4], Inner                 | a.k = b.id AND a.d = b.d AND a.skew_salt
        [k#1], [id#3], Inner, (ts#2 > start#4)         | a.k = b.id AND (yourOtherCondition) AND
        [k#1], [id#3], LeftAnti, BuildRight            | a.k = b.id AND a.skew_salt = b.skew_salt"), "left_anti"
        [Cross#1], [_c0#3], LeftSemi                   | a.Cross = b._c0 AND a.skew_salt = b.skew_salt"), "left_semi"
        [user id#1], [user-id#3], Inner                | a.`user id` = b.`user-id` AND
        [lower(k#1), d#2], [k#3, d#4], LeftOuter       | (yourJoinCondition) AND a.skew_salt
        [a#1[0]], [k#3], Inner                         | (yourJoinCondition) AND a.skew_salt
        [coalesce(k#1, ), isnull(k#1)], [coalesce(k#3, ), isnull(k#3)], LeftOuter | a.k <=> b.k AND a.skew_salt
        """)
    void theConditionIsKeptOrLeftToFillIn(String arguments, String code) {
        assertThat(remedy("ShuffledHashJoin " + arguments, false).code()).contains(code);
        assertThat(remedy("ShuffledHashJoin " + arguments, true).code()).contains(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SortMergeJoin [k#1], [k#3], ExistenceJoin(exists#9)               | false
        ShuffledHashJoin [k#1], [k#3], LeftSingle, BuildRight             | false
        StreamingSymmetricHashJoin [k#1], [k#3], Inner, condition = [ ]   | false
        FlatMapCoGroupsInPandas [k#1], [k#3], merge(v#2)                  | false
        SortMergeJoin [k#1], [k#3], FullOuter                             | true
        """)
    void otherJoinsAreNotRewrittenAsInnerJoins(String operator, boolean explodes) {
        assertThat(remedy(operator, explodes).kind()).isEqualTo(RemedyKind.FIND_KEYS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SortMergeJoin [k#1], [k#3], FullOuter                             | true
        ShuffledHashJoin [k#1], [k#3], LeftAnti, BuildRight               | true
        Sort [k#1 DESC NULLS LAST], true, 0                               | true
        Window [rank(t#2) windowspecdefinition(k#1, specifiedwindowframe(RowFrame, -3, 2)) AS r#9]  | true
        Window [sum(v#2) windowspecdefinition(k#1, specifiedwindowframe(RowFrame, -3, 2)) AS r#9]   | false
        StreamingSymmetricHashJoin [k#1], [k#3], Inner, condition = [ ]   | false
        FlatMapCoGroupsInPandas [k#1], [k#3], merge(v#2)                  | false
        """)
    void theExtensionIsAdvisedWhereItHasARule(String operator, boolean isAdvised) {
        assertThat(remedy(operator, false).extensionFlags())
                .isEqualTo(
                        isAdvised
                                ? "--jars evenkeel-spark-VERSION.jar --conf spark.sql.extensions=io.evenkeel.spark.SkewExtension"
                                : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sum(v#2)          | RangeFrame, unboundedpreceding$() | true
        collect_list(v#2) | RangeFrame, unboundedpreceding$() | false
        sum(v#2)          | RowFrame, -3                      | false
        sum(v#2)          | RangeFrame, INTERVAL '-7' DAY     | false
        """)
    void theExtensionIsAdvisedOnlyIfItCoversEachFunctionOfAWindow(String function, String frame, boolean isAdvised) {
        String call = "%s windowspecdefinition(k#1, t#3 ASC NULLS FIRST, specifiedwindowframe(%s, currentrow$()))";
        String operator = "Window [" + call.formatted("rank(t#3)", "RowFrame, unboundedpreceding$()") + " AS r#8, "
                + call.formatted(function, frame) + " AS s#9L], [k#1, j#4], [t#3 ASC NULLS FIRST]";

        assertThat(!remedy(operator, false).extensionFlags().isEmpty()).isEqualTo(isAdvised);
    }

    @Test
    void theWindowWarningCoversMovingFrames() {
        Remedy remedy = remedy(
                "Window [sum(v#2) windowspecdefinition(k#1, ts#3 ASC NULLS FIRST, "
                        + "specifiedwindowframe(RowFrame, -3, 2)) AS r#9]",
                false);

        assertThat(remedy.code()).contains("ROWS BETWEEN 3 PRECEDING AND 2 FOLLOWING");
        assertThat(remedy.warning()).contains("changes the result", "moving frames", "Only a running sum or count");
    }

    @Test
    void aTieBreakerKeepsTheDirections() {
        Remedy remedy = remedy("Sort [k#1 DESC NULLS LAST, d#2 ASC NULLS LAST], true, 0", false);

        assertThat(remedy.sqlCode()).contains("ORDER BY k DESC, d ASC NULLS LAST, id");
        assertThat(remedy.code()).contains("orderBy(desc(\"k\"), asc_nulls_last(\"d\"), col(\"id\"))");
    }

    @ParameterizedTest
    @CsvSource({
        "leftOuterJoin, true",
        "rightOuterJoin, true",
        "join, true",
        "semiJoin, true",
        "antiJoin, true",
        "cogroup, false"
    })
    void evenkeelKeepsItsTypeOfJoin(String operator, boolean split) {
        LogBuilder log = new LogBuilder("job")
                .line("{\"Event\":\"io.evenkeel.event.LogStart\",\"Evenkeel Version\":\"0.1.0\"}")
                .executor("1", "host1", 8);
        for (int i = 0; i < 8; i++) {
            log.task(1, i)
                    .took(i == 0 ? 60_000 : 2_000)
                    .read(i == 0 ? 900_000 : 20_000, 1 << 20)
                    .add();
        }

        assertThat(Verdicts.stage(log.stage(1, operator, 8, 60_000).end(61_000))
                        .remedy()
                        .orElseThrow()
                        .code())
                .containsPattern(
                        split
                                ? "\\)\\)\\." + operator + "\\(other\\)"
                                : "\\nleft\\.aggregate\\(\\w+\\)\\.fullOuterJoin\\(right\\.aggregate\\(\\w+\\)\\)$");
    }

    @Test
    void aColumnNamedSaltIsNeitherOverwrittenNorDropped() {
        Remedy remedy = remedy("ShuffledHashJoin [salt#1], [salt#3], Inner", false);

        assertThat(remedy.code())
                .contains("a.salt = b.salt AND a.skew_salt = b.skew_salt")
                .doesNotContain("withColumn(\"salt\"", "drop(\"salt\")");
        assertThat(remedy.sqlCode()).contains("AS skew_salt").doesNotContain("AS salt");
    }

    private static LogBuilder oneLongTask() {
        return new LogBuilder("job")
                .executor("1", "host1", 8)
                .task(0, 0)
                .took(60_000)
                .add();
    }

    @Test
    void theWarningOfAnotherRowOrderComesBeforeTheAdvice() {
        byte[] log =
                oneLongTask().stage(0, "reduceByKey", 1, 60_000).end(60_000).bytes();

        assertThat(Run.of(log, false, "-").out())
                .containsSubsequence("Warning:", "order of rows", "> Use 16 partitions");
        assertThat(Run.of(log, false, "--format", "html", "-").out())
                .containsSubsequence("Warning:", "What to do: Use 16");
    }

    @ParameterizedTest
    @CsvSource({"sortByKey", "sortBy"})
    void anRddSortLeavesItsDirectionToFillIn(String operator) {
        Remedy remedy = Verdicts.stage(
                        oneLongTask().stage(0, operator, 1, 60_000).end(60_000))
                .remedy()
                .orElseThrow();

        assertThat(remedy.code())
                .contains("rdd." + operator, "yourAscending, 16)")
                .doesNotContain("true");
    }

    @Test
    void rddCodeNamesTheLineThatItChanges() {
        LogBuilder log = oneLongTask()
                .rddStage(
                        0,
                        "count at Job.scala:30",
                        1,
                        60_000,
                        "HadoopRDD|textFile|textFile at Job.scala:10",
                        "CoalescedRDD|coalesce|coalesce at Job.scala:20");

        assertThat(Verdicts.stage(log.end(60_000)).remedy().orElseThrow().code())
                .isEqualTo("// at Job.scala:20\nrdd.repartition(1)");
    }

    @ParameterizedTest
    @CsvSource({
        "load at Job.scala:5, --conf spark.sql.sources.parallelPartitionDiscovery.parallelism=12",
        "count at Job.scala:9, rdd.coalesce(12)"
    })
    void onlyTheProgramsOwnRddsAreCoalesced(String action, String code) {
        LogBuilder log = new LogBuilder("job").executor("1", "host1", 4);
        for (int i = 0; i < 400; i++) {
            log.task(0, i).at(i / 4 * 50L).took(50).waited(45).add();
        }
        log.rddStage(
                0,
                action,
                400,
                5_000,
                "ParallelCollectionRDD|parallelize|load at Job.scala:5",
                "MapPartitionsRDD|mapPartitions|load at Job.scala:5");

        assertThat(Verdicts.stage(log.end(5_000)).remedy().orElseThrow().code()).contains(code);
    }
}
