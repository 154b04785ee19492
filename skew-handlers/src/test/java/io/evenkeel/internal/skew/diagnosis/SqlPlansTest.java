package io.evenkeel.internal.skew.diagnosis;

import static io.evenkeel.internal.skew.diagnosis.PlanText.join;
import static io.evenkeel.internal.skew.diagnosis.PlanText.shuffle;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.ApplicationVerdict;
import io.evenkeel.internal.skew.diagnosis.judge.Observation;
import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.StageClass;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import io.evenkeel.internal.skew.diagnosis.plan.OperatorKind;
import io.evenkeel.internal.skew.diagnosis.plan.PartitionedBy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stages of SQL queries: what ran in them, and the remedy that works there. */
class SqlPlansTest {

    private static final int READ = 1;
    private static final int WRITTEN = 2;
    private static final int CONSUMED = 3;

    /** A scan, a shuffle and what reads it; the stage 1 is the one behind the shuffle. */
    private static PlanText plan(String exchange, PlanText consumer) {
        PlanText scan = PlanText.of(
                "Scan parquet ", "FileScan parquet [k#1,v#2] Location: InMemoryFileIndex(1 paths)[file:/t]");
        PlanText shuffle = PlanText.of("Exchange", exchange, scan)
                .with("shuffle records written=" + WRITTEN, "records read=" + READ);
        return new PlanText(
                consumer.name(),
                consumer.text(),
                java.util.List.of("number of output rows=" + CONSUMED),
                java.util.List.of(shuffle));
    }

    private static StageVerdict fewTasks(PlanText plan) {
        LogBuilder log = new LogBuilder("few").executor("1", "host1", 16).query(0, plan, 0, 1);
        log.sqlStage(0, 4, 0, 1_000, "[]", WRITTEN);
        for (int i = 0; i < 2; i++) {
            log.task(1, i).at(1_000).took(60_000).read(300_000, 1 << 20).add();
        }
        return Verdicts.of(
                        log.sqlStage(1, 2, 1_000, 61_000, "[0]", READ, CONSUMED).end(62_000))
                .stages()
                .get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Exchange hashpartitioning(k#1, 2), ENSURE_REQUIREMENTS, [plan_id=3] | SETTING | spark.sql.shuffle.partitions = 32
        Exchange hashpartitioning(k#1, 2), true, [id=#3]                    | SETTING | spark.sql.shuffle.partitions = 32
        Exchange RoundRobinPartitioning(2), REPARTITION_BY_NUM, [plan_id=3] | PROGRAM | REPARTITION(32)
        Exchange RoundRobinPartitioning(2), REPARTITION_WITH_NUM, [id=#3]   | PROGRAM | REPARTITION(32)
        Exchange RoundRobinPartitioning(2), false, [id=#3]                  | PROGRAM | REPARTITION(32)
        Exchange RoundRobinPartitioning(2)                                  | PROGRAM | REPARTITION(32)
        """)
    void theNumberOfTasksIsChangedWhereItIsDecided(String exchange, PartitionedBy by, String code) {
        StageVerdict stage = fewTasks(plan(exchange, PlanText.of("HashAggregate", "HashAggregate(keys=[k#1])")));

        assertThat(stage.stageClass()).isEqualTo(StageClass.TOO_FEW_TASKS);
        assertThat(stage.plan().partitioning().by()).isEqualTo(by);
        assertThat(stage.remedy().orElseThrow().sqlCode()).contains(code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        hashpartitioning(substring(k#1, 1, 3), 2), ENSURE_REQUIREMENTS            | substring(k, 1, 3)
        hashpartitioning(k#1, coalesce(v#2L, 0), isnull(v#2L), 2), [plan_id=3]    | k; v
        hashpartitioning(coalesce(v#2, 0), isnull(k#1), 2), [plan_id=3]           | coalesce(v, 0); isnull(k)
        rangepartitioning(round(v#2, 1) DESC NULLS LAST, 2), ENSURE_REQUIREMENTS  | round(v, 1)
        hashpartitioning(k#1, 2), ENSURE_REQUIREMENTS, [hash(k#1, 42) AS h#7]     | k
        hashpartitioning(substring_index(k#1, (, 1), 2), ENSURE_REQUIREMENTS      | substring_index(k, (, 1)
        """)
    void aNumberInAKeyIsNotTheNumberOfPartitions(String exchange, String keys) {
        StageVerdict stage = fewTasks(plan("Exchange " + exchange, PlanText.of("HashAggregate", "HashAggregate()")));

        assertThat(stage.plan().partitioning().number()).isEqualTo(2);
        assertThat(String.join("; ", stage.plan().partitioning().keys())).isEqualTo(keys);
    }

    @Test
    void aWindowOverAllRowsIsNotHelpedByASetting() {
        StageVerdict stage = fewTasks(plan(
                "Exchange SinglePartition, ENSURE_REQUIREMENTS, [plan_id=3]",
                PlanText.of("Window", "Window [row_number()]")));

        assertThat(stage.plan().kind()).isEqualTo(OperatorKind.WINDOW);
        assertThat(stage.explanation()).contains("a window without PARTITION BY");
        assertThat(stage.remedy().orElseThrow().sqlCode())
                .contains("PARTITION BY")
                .doesNotContain("shuffle.partitions");
        assertThat(stage.remedy().orElseThrow().warning()).contains("changes the result");
    }

    @Test
    void partitionsThatAdaptiveExecutionMergedAreKeptApart() {
        PlanText merged = PlanText.of(
                "AQEShuffleRead",
                "AQEShuffleRead coalesced",
                plan("Exchange hashpartitioning(k#1, 200), ENSURE_REQUIREMENTS", PlanText.of("X", "X"))
                        .below()
                        .get(0));
        StageVerdict stage = fewTasks(PlanText.of("ObjectHashAggregate", "ObjectHashAggregate(keys=[k#1])", merged)
                .with("rows=" + CONSUMED));

        assertThat(stage.plan().partitioning().by()).isEqualTo(PartitionedBy.ADAPTIVE);
        assertThat(stage.remedy().orElseThrow().sqlCode())
                .contains("minPartitionSize = 64k")
                .doesNotContain("shuffle.partitions");
    }

    private static PlanText joinOfType(String type) {
        return join("[k#1], [k#4], " + type, shuffle("k#1", READ), shuffle("k#4", 12));
    }

    /** A typical task reads 16 MB. One has 20 times its rows, and the given size. */
    private static Remedy remedyOfSkewed(PlanText plan, String sparkVersion, long hotMegabytes) {
        return remedyOfSkewed(plan, sparkVersion, hotMegabytes, 8);
    }

    private static Remedy remedyOfSkewed(PlanText plan, String sparkVersion, long hotMegabytes, int cores) {
        LogBuilder log = new LogBuilder("join", sparkVersion)
                .executor("1", "host1", cores)
                .query(0, plan, 0, 1);
        for (int i = 0; i < 16; i++) {
            int share = i == 5 ? 20 : 1;
            log.task(1, i)
                    .took(share * 5_000L)
                    .read(share * 200_000L, (i == 5 ? hotMegabytes : 16) << 20)
                    .add();
        }
        return Verdicts.of(
                        log.sqlStage(1, 16, 0, 100_000, "[0]", READ, CONSUMED).end(101_000))
                .stages()
                .get(0)
                .remedy()
                .orElseThrow();
    }

    /** The functions are those of the aggregations after the join, the first one first. A shuffle may follow them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4.3.0 | partial_sum(v)                         |                                   | false | false
        4.3.0 | partial_sum(v); sum(v); partial_max(s) |                                   | true  | false
        4.3.0 | sum(v); partial_max(s)                 |                                   | true  | true
        4.3.0 | ''                                     | hashpartitioning(k#1, x#2, 16)    | false | false
        4.3.0 | ''                                     | hashpartitioning(x#2, 16)         | true  | true
        4.3.0 | ''                                     | rangepartitioning(k#1, x#2, 16)   | true  | true
        4.3.0 | ''                                     |                                   | true  | true
        3.5.1 | '; '                                   |                                   | true  | false
        """)
    void aSplitJoinKeepsAPartialAggregationBeforeTheAddedShuffle(
            String version, String functions, String shuffle, boolean isForced, boolean isCombined) {
        PlanText plan = joinOfType("Inner");
        for (String function : functions.split("; ", -1)) {
            plan = PlanText.of(
                    "HashAggregate", "HashAggregate(keys=[k#1, abs(v#3) AS x#2], functions=[" + function + "])", plan);
        }
        if (shuffle != null) {
            PlanText compiled = PlanText.of("WholeStageCodegen (3)", "WholeStageCodegen (3)", plan);
            plan = PlanText.of("Exchange", "Exchange " + shuffle + ", ENSURE_REQUIREMENTS", compiled);
        }

        String code = remedyOfSkewed(plan, version, 320).sqlCode();
        assertThat(code).contains("skewJoin.enabled = true");
        assertThat(code.contains("forceOptimizeSkewedJoin = true")).isEqualTo(isForced);
        assertThat(code.contains("combineAdjacentAggregation = false")).isEqualTo(isCombined);
    }

    /** The skewed side may have only the extra bytes of the largest task, and AQE compares it alone with the threshold. */
    @ParameterizedTest
    @CsvSource({"999, 16384", "320, 16384", "54, 2048", "20, 1024"})
    void theSkewThresholdIsLowerIfTheHotRowsCompressWell(long hotMegabytes, long kilobytes) {
        assertThat(remedyOfSkewed(joinOfType("Inner"), "4.2.0", hotMegabytes).sqlCode())
                .contains("skewedPartitionThresholdInBytes = " + kilobytes + "k;")
                .contains("advisoryPartitionSizeInBytes = " + kilobytes + "k;");
    }

    /** The operators follow the join, the first one first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BroadcastHashJoin                  | false | false
        HashAggregate; BroadcastHashJoin   | true  | true
        BroadcastHashJoin; HashAggregate   | true  | true
        SortMergeJoin                      | true  | false
        Project; Window                    | true  | false
        FlatMapGroupsInPandas              | true  | false
        """)
    void aSplitIsForcedIfAnyLaterOperatorNeedsThePartitioning(String operators, boolean isForced, boolean isCombined) {
        PlanText plan = joinOfType("Inner");
        for (String operator : operators.split("; ")) {
            plan = PlanText.of(operator, operator + " [k#1]", plan);
        }

        String code = remedyOfSkewed(plan, "4.3.0", 320).sqlCode();
        assertThat(code.contains("forceOptimizeSkewedJoin = true")).isEqualTo(isForced);
        assertThat(code.contains("combineAdjacentAggregation = false")).isEqualTo(isCombined);
    }

    @Test
    void theSkewThresholdIsNotAboveATypicalTaskIfThereAreManyPerCore() {
        PlanText read = PlanText.of("AQEShuffleRead", "AQEShuffleRead coalesced", shuffle("k#1", READ));
        PlanText join = join("[k#1], [k#4], Inner", read, shuffle("k#4", 12));

        assertThat(remedyOfSkewed(join, "4.2.0", 999, 1).sqlCode())
                .contains("skewedPartitionThresholdInBytes = 16384k;");
    }

    @ParameterizedTest
    @CsvSource({"Inner, join", "LeftSemi, semiJoin", "LeftAnti, antiJoin"})
    void theCodeForEvenkeelCallsAJoinOfItsApi(String type, String method) {
        assertThat(remedyOfSkewed(joinOfType(type), "4.2.0", 320).engineCode())
                .startsWith("skewed.withSkew(Skew.splitKeys())." + method + "(other)");
    }

    @Test
    void rowsThatAJoinMakesAreSkewThoughItReadsLevelData() {
        PlanText join = plan(
                "Exchange hashpartitioning(customer#1, 16), ENSURE_REQUIREMENTS",
                PlanText.of("SortMergeJoin", "SortMergeJoin [customer#1], [customer#4], Inner"));
        LogBuilder log = new LogBuilder("join").executor("1", "host1", 8).query(0, join, 0, 1);
        for (int i = 0; i < 16; i++) {
            log.task(1, i)
                    .took(i == 5 ? 60_000 : 5_000)
                    .read(20_000, 1 << 18)
                    .counted(CONSUMED, i == 5 ? 25_000_000 : 9_000)
                    .add();
        }
        StageVerdict stage = Verdicts.of(
                        log.sqlStage(1, 16, 0, 60_000, "[0]", READ, CONSUMED).end(61_000))
                .stages()
                .get(0);

        assertThat(stage.stageClass()).isEqualTo(StageClass.DATA_SKEW);
        assertThat(stage.explanation()).contains("task 5 outputs 25.0 M records");
        assertThat(stage.subject()).isEqualTo("SortMergeJoin on customer");
        assertThat(stage.remedy().orElseThrow().sqlCode()).contains("a.customer = b.customer");
    }

    @Test
    void rowsThatPassAFilterInOneTaskOnlyAreSkewThoughAllTasksReadTheSame() {
        PlanText filter = PlanText.of(
                        "Filter",
                        "Filter (ts#1 >= 2026-01-01)",
                        PlanText.of(
                                        "Scan parquet ",
                                        "FileScan parquet [ts#1] Location: InMemoryFileIndex(1 paths)[file:/t]")
                                .with("rows=" + READ))
                .with("number of output rows=" + CONSUMED);
        LogBuilder log = new LogBuilder("newest").executor("1", "host1", 16).query(0, filter, 0);
        for (int i = 0; i < 16; i++) {
            log.task(0, i)
                    .took(i == 15 ? 60_000 : 4_000)
                    .read(200_000, 4 << 20)
                    .counted(CONSUMED, i == 15 ? 190_000 : 0)
                    .add();
        }
        StageVerdict stage = Verdicts.of(
                        log.sqlStage(0, 16, 0, 60_000, "[]", READ, CONSUMED).end(61_000))
                .stages()
                .get(0);

        assertThat(stage.stageClass()).isEqualTo(StageClass.DATA_SKEW);
        assertThat(stage.explanation()).contains("task 15 keeps 190 k records");
        assertThat(stage.remedy().orElseThrow().sqlCode()).contains("REPARTITION(32)", "WHERE");
    }

    /** Four tasks that AQE coalesced from 200 partitions; the second has so many times the 2 MB and the time of the others. */
    private static StageVerdict coalesced(double factor) {
        PlanText read = PlanText.of(
                "AQEShuffleRead",
                "AQEShuffleRead coalesced",
                plan("Exchange hashpartitioning(k#1, 200), ENSURE_REQUIREMENTS", PlanText.of("X", "X"))
                        .below()
                        .get(0));
        PlanText join = PlanText.of("SortMergeJoin", "SortMergeJoin [k#1], [id#2], LeftOuter", read)
                .with("rows=" + CONSUMED);
        LogBuilder log = new LogBuilder("coalesced").executor("1", "host1", 4).query(0, join, 0, 1);
        for (int i = 0; i < 4; i++) {
            double size = i == 1 ? factor : 1;
            log.task(1, i)
                    .took(Math.round(5_000 * size))
                    .read(Math.round(50_000 * size), Math.round(2e6 * size))
                    .add();
        }
        return Verdicts.stage(log.sqlStage(1, 4, 0, Math.round(5_000 * factor), "[0]", READ, CONSUMED)
                .end(20_000));
    }

    @Test
    void aTaskLargerThanCoalescingMakesThemIsOneSkewedPartition() {
        assertThat(coalesced(1.6).stageClass()).isEqualTo(StageClass.NONE);
        assertThat(coalesced(1.9).explanation()).contains("an even share of 200 partitions");
        assertThat(coalesced(1.9).remedy().orElseThrow().code()).contains("k IS NULL", "a.k = b.id");
    }

    @Test
    void aJoinWithOrIsANestedLoop() {
        PlanText join = PlanText.of(
                        "BroadcastNestedLoopJoin",
                        "BroadcastNestedLoopJoin BuildRight, Inner, ((mail#1 = a#2) OR (phone#3 = b#4))")
                .with("number of output rows=" + CONSUMED);
        LogBuilder log = new LogBuilder("or").executor("1", "host1", 1).query(0, join, 0);
        log.task(0, 0).took(9_000).add();
        StageVerdict stage =
                Verdicts.stage(log.sqlStage(0, 1, 0, 9_000, "[]", CONSUMED).end(10_000));

        assertThat(stage.stageClass()).isEqualTo(StageClass.NESTED_LOOP_JOIN);
        assertThat(stage.remedy().orElseThrow().sqlCode()).contains("ON phone = b AND (mail = a) IS NOT TRUE");
    }

    @Test
    void aPartitionedWriteIsNoOrderBy() {
        PlanText exchange = PlanText.of("Exchange", "Exchange hashpartitioning(country#1, 16), REPARTITION_BY_COL")
                .with("records read=" + READ);
        PlanText write = PlanText.of(
                "Execute InsertIntoHadoopFsRelationCommand",
                "Execute InsertIntoHadoopFsRelationCommand file:/orders, false, [country#1], Parquet, [path=/orders]",
                PlanText.of("Sort", "Sort [country#1 ASC NULLS FIRST], false, 0", exchange));
        LogBuilder log = new LogBuilder("write").executor("1", "host1", 8).query(0, write, 0, 1);
        for (int i = 0; i < 16; i++) {
            log.task(1, i)
                    .took(i == 0 ? 60_000 : 5_000)
                    .read(i == 0 ? 250_000 : 8_000, i == 0 ? 20 << 20 : 1 << 19)
                    .add();
        }
        StageVerdict stage = Verdicts.of(
                        log.sqlStage(1, 16, 0, 60_000, "[0]", READ).end(61_000))
                .stages()
                .get(0);

        assertThat(stage.stageClass()).isEqualTo(StageClass.DATA_SKEW);
        assertThat(stage.plan().write().orElseThrow().partitionColumns()).containsExactly("country");
        assertThat(stage.remedy().orElseThrow().sqlCode())
                .contains("REBALANCE(country)")
                .doesNotContain("ORDER BY");
    }

    /** Two queries that call a function for each row; a dot stands for what differs. */
    private static ApplicationVerdict twice(String directories, String condition) {
        LogBuilder log = new LogBuilder("twice").executor("1", "host1", 4);
        for (int query = 0; query < 2; query++) {
            String id = "#" + (10 + query);
            PlanText scan = PlanText.of(
                            "Scan parquet ",
                            "FileScan parquet [k" + id + "] Location: InMemoryFileIndex(1 paths)[file:/t]"
                                    + ", PartitionFilters: [" + directories.replace(".", "" + query) + "]")
                    .with("rows=" + (100 + query));
            PlanText hashed = PlanText.of(
                    "Project", "Project [k" + id + ", sha2(note" + id + ", 512) AS digest" + id + "]", scan);
            PlanText filtered = PlanText.of("Filter", "Filter " + condition.replace(".", "" + query), hashed);
            log.query(query, condition.isEmpty() ? hashed : filtered, query);
            for (int i = 0; i < 4; i++) {
                log.task(query, i).at(30_000L * query).took(29_000).add();
            }
            log.sqlStage(query, 4, 30_000L * query, 30_000L * query + 29_000, "[]", 100 + query);
        }
        return Verdicts.of(log.end(60_000));
    }

    @Test
    void theSameWorkInTwoQueriesIsNamedFirst() {
        ApplicationVerdict application = twice("", "");

        assertThat(application.headline())
                .isEqualTo(
                        "Recomputation in stages 0 and 1 (Scan parquet at Job.scala:12): 29.0 s of 1 min could be saved.");
        assertThat(application.observations())
                .extracting(Observation::text)
                .anyMatch(text -> text.contains("read file:/t, sha2(note, 512) AS digest"));
    }

    @Test
    void whatIsPickedAfterTheWorkMakesNoOtherWork() {
        assertThat(twice("", "(digest = .)").headline()).startsWith("Recomputation in stages 0 and 1");
    }

    @Test
    void aStageThatGoesOnWithTheWorkOfAnotherDoesNotRepeatIt() {
        PlanText scan = PlanText.of(
                        "Scan parquet ", "FileScan parquet [v#1] Location: InMemoryFileIndex(1 paths)[file:/t]")
                .with("rows=1");
        PlanText partial = PlanText.of(
                        "HashAggregate", "HashAggregate(keys=[], functions=[partial_max(sha2(v#1))])", scan)
                .with("partial rows=2");
        PlanText exchange = PlanText.of("Exchange", "Exchange SinglePartition, ENSURE_REQUIREMENTS", partial)
                .with("shuffle records written=3", "records read=4");
        PlanText whole = PlanText.of("HashAggregate", "HashAggregate(keys=[], functions=[max(sha2(v#1))])", exchange)
                .with("final rows=5");
        LogBuilder log = new LogBuilder("once").executor("1", "host1", 4).query(0, whole, 0, 1);
        for (int i = 0; i < 4; i++) {
            log.task(0, i).took(4_000).add();
        }
        log.sqlStage(0, 4, 0, 4_000, "[]", 1, 2, 3);
        log.task(1, 0).at(4_000).took(3_000).read(4, 400).add();
        ApplicationVerdict application =
                Verdicts.of(log.sqlStage(1, 1, 4_000, 7_000, "[0]", 4, 5).end(8_000));

        assertThat(application.stages().get(1).plan().lineage()).hasSizeGreaterThan(3);
        assertThat(application.observations()).isEmpty();
    }

    @Test
    void theSameWorkOnOtherDirectoriesIsOtherWork() {
        assertThat(twice("(day = .)", "").observations()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lag(v#1, -2, null) | ts#2L ASC NULLS FIRST,                       | RowFrame, -2, -2 | lag(v, 2, null) | ' ORDER BY ts'
        rank(ts#2, id#3)   | ts#2 DESC NULLS LAST, id#3 ASC NULLS LAST,   | RowFrame, unboundedpreceding$(), currentrow$() | rank() | ' ORDER BY ts DESC, id ASC NULLS LAST'
        avg(_w0#1)         | ts#2 ASC NULLS FIRST,                        | RowFrame, -6, currentrow$() | avg(yourExpression) | ' ORDER BY ts ROWS BETWEEN 6 PRECEDING AND CURRENT ROW'
        sum(v#1)           | ts#2 ASC NULLS FIRST,                        | RangeFrame, unboundedpreceding$(), currentrow$() | sum(v) | ' ORDER BY ts'
        max(v#1)           | ''                                           | RowFrame, unboundedpreceding$(), unboundedfollowing$() | max(v) | ''
        """)
    void windowAdviceKeepsTheFunctionTheOrderAndTheFrame(
            String planned, String order, String frame, String function, String clauses) {
        String window = "Window [" + planned + " windowspecdefinition(" + order + " specifiedwindowframe(" + frame
                + ")) AS r#9]";
        StageVerdict stage =
                fewTasks(plan("Exchange SinglePartition, ENSURE_REQUIREMENTS", PlanText.of("Window", window)));

        assertThat(stage.remedy().orElseThrow().code())
                .contains(function + " OVER (PARTITION BY yourGroup" + clauses + ")")
                .doesNotContain("monotonically_increasing_id");
    }

    /** Returns the code for a skewed full outer join whose left side is small. */
    private static String fullJoin(String key, String condition) {
        PlanText small = PlanText.of("Exchange", "Exchange hashpartitioning(id#4, 8), ENSURE_REQUIREMENTS")
                .with("shuffle bytes written=11", "records read=12");
        PlanText large = PlanText.of("Exchange", "Exchange hashpartitioning(k#1, 8), ENSURE_REQUIREMENTS")
                .with("shuffle bytes written=21", "records read=22");
        PlanText join = PlanText.of(
                        "SortMergeJoin", "SortMergeJoin [id#4], [" + key + "], FullOuter" + condition, small, large)
                .with("number of output rows=" + CONSUMED);
        LogBuilder log = new LogBuilder("full")
                .executor("1", "host1", 8)
                .query(0, join, 0, 1, 2)
                .countedStage(0, 1, 0, 1, "[]", "11=50000")
                .countedStage(1, 1, 0, 1, "[]", "21=90000000");
        for (int i = 0; i < 8; i++) {
            log.task(2, i)
                    .took(i == 0 ? 60_000 : 2_000)
                    .read(i == 0 ? 900_000 : 20_000, 0)
                    .add();
        }
        return Verdicts.stage(
                        log.sqlStage(2, 8, 0, 60_000, "[0,1]", CONSUMED, 12, 22).end(61_000))
                .remedy()
                .orElseThrow()
                .code();
    }

    @Test
    void aSkewedFullJoinIsRewrittenOnlyIfItsKeysAreItsWholeCondition() {
        assertThat(fullJoin("k#1", "")).contains("broadcast(other)", "a.k = b.id", "skewed.select(\"k\").distinct()");
        assertThat(fullJoin("k#1", ", (v#2 > w#5)")).contains("groupBy").doesNotContain("broadcast");
        assertThat(fullJoin("cast(k#1 as string)", "")).contains("groupBy").doesNotContain("broadcast");
        assertThat(fullJoin("md5(k#1)", "")).contains("groupBy").doesNotContain("broadcast");
    }

    @Test
    void aQueryWithPrunedColumnsRepeatsTheRestOfTheWork() {
        LogBuilder log = new LogBuilder("pruned").executor("1", "host1", 4);
        List<String> columns =
                List.of("md5(id#1) AS note#2, score(id#1) AS s#3", "score(id#1) AS s#3", "other(id#1) AS s#3");
        for (int query = 0; query < columns.size(); query++) {
            PlanText range =
                    PlanText.of("Range", "Range (0, 400, step=1, splits=4)").with("rows=" + (100 + query));
            log.query(query, PlanText.of("Project", "Project [" + columns.get(query) + "]", range), query);
            for (int i = 0; i < 4; i++) {
                log.task(query, i).at(10_000L * query).took(10_000).add();
            }
            log.sqlStage(query, 4, 10_000L * query, 10_000L * query + 10_000, "[]", 100 + query);
        }

        assertThat(Verdicts.of(log.end(30_000)).findings()).singleElement().satisfies(finding -> {
            assertThat(finding.stages()).containsExactly(0, 1);
            assertThat(finding.text()).contains("score(id)").doesNotContain("md5");
        });
    }
}
