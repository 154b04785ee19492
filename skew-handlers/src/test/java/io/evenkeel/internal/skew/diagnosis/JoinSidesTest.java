package io.evenkeel.internal.skew.diagnosis;

import static io.evenkeel.internal.skew.diagnosis.PlanText.join;
import static io.evenkeel.internal.skew.diagnosis.PlanText.shuffle;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.Remedy;
import io.evenkeel.internal.skew.diagnosis.judge.RemedyKind;
import io.evenkeel.internal.skew.diagnosis.judge.StageVerdict;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice for a SQL join is about the join and the side that have the hot key. */
class JoinSidesTest {

    private static final PlanText BUCKETED = PlanText.of("Scan parquet ", "FileScan parquet [other#7] Bucketed: true");

    /** Of the shuffles with the accumulators 10 to 12, the hot one has the fewest rows in all tasks but one, and in total. */
    private static StageVerdict stageWithHotInput(PlanText plan, int hot) {
        LogBuilder log = new LogBuilder("sides").executor("1", "host1", 8).query(0, plan, 0, 1);
        for (int i = 0; i < 16; i++) {
            long rows = i == 5 ? 1_000_000 : 1_000;
            LogBuilder.Task task =
                    log.task(1, i).took(i == 5 ? 60_000 : 5_000).read(rows + 200_000, 20 * (rows + 200_000));
            for (int input = 10; input <= 12; input++) {
                task.counted(input, input == hot ? rows : 100_000);
            }
            task.add();
        }
        String[] totals = IntStream.rangeClosed(10, 12)
                .mapToObj(input -> input + (input == hot ? "=1015000" : "=1600000"))
                .toArray(String[]::new);
        return Verdicts.stage(log.countedStage(1, 16, 0, 60_000, "[0]", totals).end(61_000));
    }

    private static Remedy remedyOfHotInput(PlanText plan, int hot) {
        return stageWithHotInput(plan, hot).remedy().orElseThrow();
    }

    /** The stage joins the shuffles 10 and 11, and then their result and shuffle 12. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Inner      | Inner     | 10 | true  | JOIN (SELECT *, explode(if(coalesce(id) <=>
        Inner      | Inner     | 11 | true  | JOIN (SELECT *, explode(if(coalesce(k) <=>
        Inner      | Inner     | 12 | false | ON a.last = b.k AND
        LeftOuter  | Inner     | 10 | true  | WHERE a.k IS NULL
        RightOuter | Inner     | 11 | true  | WHERE a.id IS NULL
        LeftOuter  | LeftOuter | 11 | false | SELECT id, count(*)
        RightOuter | Inner     | 10 | false | SELECT k, count(*)
        LeftSemi   | Inner     | 11 | false | SELECT id, count(*)
        FullOuter  | Inner     | 11 | false | SELECT id, count(*)
        Inner      | LeftOuter | 12 | false | SELECT last, count(*)
        """)
    void theAdviceIsForTheInputWithTheHotKey(String first, String second, int hot, boolean hasAqe, String code) {
        PlanText inner = join("[k#1], [id#4], " + first, shuffle("k#1", 10), shuffle("id#4", 11));

        Remedy remedy = remedyOfHotInput(join("[k#1], [last#7], " + second, inner, shuffle("last#7", 12)), hot);

        assertThat(remedy.sqlCode()).contains(code).doesNotContain("${");
        assertThat(remedy.sqlCode().contains("skewJoin.enabled")).isEqualTo(hasAqe);
    }

    @ParameterizedTest
    @CsvSource({"Sort, true", "HashAggregate, false", "Window, false"})
    void aqeIsAdvisedOnlyIfBothSidesComeFromShuffles(String operator, boolean hasAqe) {
        PlanText other = PlanText.of(operator, operator, shuffle("id#4", 11));

        Remedy remedy = remedyOfHotInput(join("[k#1], [id#4], Inner", shuffle("k#1", 10), other), 10);

        assertThat(remedy.sqlCode()).contains("a.skew_salt = b.skew_salt");
        assertThat(remedy.sqlCode().contains("SET ")).isEqualTo(hasAqe);
        assertThat(remedy.limits().stream().anyMatch(limit -> limit.startsWith("AQE cannot split")))
                .isEqualTo(!hasAqe);
    }

    /** The shuffles have 90 MB and 50 kB. With a bucketed table, they belong to different joins. */
    @ParameterizedTest
    @CsvSource({"false, BROADCAST_SMALL_SIDE", "true, SPLIT_HOT_KEYS"})
    void aBroadcastIsAdvisedOnlyForASideOfTheSkewedJoin(boolean hasBucketedTable, RemedyKind kind) {
        PlanText large = shuffle("k#1", 10).with("shuffle bytes written=20", "records read=10");
        PlanText small = shuffle("id#4", 11).with("shuffle bytes written=21", "records read=11");
        PlanText left = hasBucketedTable ? join("[k#1], [other#7], Inner", large, BUCKETED) : large;
        LogBuilder log = new LogBuilder("bucketed")
                .executor("1", "host1", 8)
                .query(0, join("[k#1], [id#4], Inner", left, small), 0, 1, 2)
                .countedStage(0, 1, 0, 1, "[]", "20=90000000")
                .countedStage(1, 1, 0, 1, "[]", "21=50000");
        for (int i = 0; i < 8; i++) {
            long rows = i == 0 ? 900_000 : 20_000;
            log.task(2, i)
                    .took(i == 0 ? 60_000 : 2_000)
                    .read(rows, 0)
                    .counted(10, rows)
                    .add();
        }

        StageVerdict stage = Verdicts.stage(log.countedStage(2, 8, 0, 60_000, "[0,1]", "10=1040000", "11=800")
                .end(61_000));

        assertThat(stage.remedy().orElseThrow().kind()).isEqualTo(kind);
    }

    @Test
    void aStageIsNamedAndJudgedByItsSkewedJoin() {
        PlanText even = join("[u#1], [w#2], FullOuter", shuffle("u#1", 11), shuffle("w#2", 13));
        PlanText skewed = join("[id#4], [k#3], Inner", shuffle("id#4", 12), shuffle("k#3", 10));

        StageVerdict stage = stageWithHotInput(PlanText.of("Union", "Union", even, skewed), 10);

        assertThat(stage.plan().summary()).isEqualTo("SortMergeJoin on k");
        assertThat(stage.remedy().orElseThrow().sqlCode()).contains("ON a.k = b.id AND a.skew_salt = b.skew_salt");
    }

    /** The extra rows are in no shuffle of the plan. */
    @ParameterizedTest
    @CsvSource({"Inner", "LeftOuter", "FullOuter"})
    void anEvenShuffleIsNotSplitForTheHotKeyOfABucketedTable(String type) {
        Remedy remedy = remedyOfHotInput(join("[id#4], [other#7], " + type, shuffle("id#4", 11), BUCKETED), 10);

        assertThat(remedy.sqlCode()).startsWith("SELECT other, count(*)");
    }

    @ParameterizedTest
    @CsvSource({"Inner, 10, left", "Inner, 11, right", "LeftOuter, 10, left", "RightOuter, 11, right"})
    void theLimitsNameTheSideThatIsSplit(String type, int hot, String side) {
        Remedy remedy = remedyOfHotInput(join("[k#1], [k#4], " + type, shuffle("k#1", 10), shuffle("k#4", 11)), hot);

        assertThat(remedy.limits()).anyMatch(limit -> limit.startsWith("\"skewed\" is the " + side + " side"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [cast(raw#1 as date)], [k#4], Inner       | 10 | try_to_date as a cast
        [cast(s#1 as bigint)], [k#4], LeftOuter   | 10 | values that the cast rejects
        [k#1], [k#4], Inner                       | 11 | (USING), keep the keys of your left side
        [k#1], [k#4], RightOuter                  | 11 | of a right join those of the right side
        [k#1], [k#4], LeftOuter                   | 10 | a count without matches is 0
        [k#1], [k#4], Inner, (ts#2 > start#5)     | 10 | yourOtherCondition is (ts > start)
        """)
    void theLimitsSayHowThePlanMayDifferFromTheProgram(String arguments, int hot, String limit) {
        Remedy remedy = remedyOfHotInput(join(arguments, shuffle("k#1", 10), shuffle("k#4", 11)), hot);

        assertThat(remedy.limits()).anyMatch(line -> line.contains(limit));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bigint        | 10 | k                           | cast(code as bigint) | a.k = cast(b.code as bigint)
        decimal(12,2) | 11 | cast(code as decimal(12,2)) | k                    | cast(a.code as decimal(12,2)) = b.k
        """)
    void theSaltComparesKeysInTheTypeOfTheJoin(String type, int hot, String own, String other, String on) {
        PlanText plan = join("[k#1], [cast(code#4 as " + type + ")], Inner", shuffle("k#1", 10), shuffle("code#4", 11));

        Remedy remedy = remedyOfHotInput(plan, hot);

        assertThat(remedy.sqlCode())
                .contains(
                        "SELECT *, if(coalesce(" + own + ") <=>",
                        "explode(if(coalesce(" + other + ") <=>",
                        "ON " + on + " AND");
        assertThat(remedy.warning()).doesNotContain("yourKey");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [k#1], [cast(trim(code#4) as int)], Inner | forms: k for "skewed" and cast(trim(code) as int) for "other".
        [coalesce(k#1, 0), isnull(k#1)], [coalesce(k#4, 0), isnull(k#4)], LeftAnti | EXCEPT, apply DISTINCT
        [coalesce(k#1, 0), isnull(k#1)], [coalesce(k#4, 0), isnull(k#4)], LeftSemi | INTERSECT, apply DISTINCT
        [k#1], [k#4], LeftAnti                    | before you renamed them
        [k#1], [k#4], LeftSemi                    | first cast them to one type
        [pythonUDF0#1], [pythonUDF0#4], Inner     | unless each yourKey is
        [k#1], [k#4], LeftSemi                    | before you renamed them
        [k#1], [k#4], Inner                       | Add every condition of your join that it lacks
        [k#1], [k#4], LeftOuter                   | Do not use it if your join has another type
        [v#2, k#1], [v#5, k#4], Inner             | if it has a condition that your join lacks
        """)
    void codeThatMayChangeTheRowsStartsWithAWarning(String arguments, String warning) {
        Remedy remedy = remedyOfHotInput(join(arguments, shuffle("k#1", 10), shuffle("k#4", 11)), 10);

        assertThat(remedy.warning()).contains(warning);
        assertThat(remedy.keepsRows()).isFalse();
    }

    @Test
    void theAdviceForAnExplodingJoinCountsJoinsWithEqualKeyNames() {
        PlanText first = join("[k#1], [k#4], Inner", shuffle("k#1", 10), shuffle("k#4", 11));
        PlanText second = join("[k#1], [k#7], Inner", first, shuffle("k#7", 12)).with("number of output rows=20");
        LogBuilder log = new LogBuilder("exploding").executor("1", "host1", 8).query(0, second, 0, 1);
        for (int i = 0; i < 16; i++) {
            log.task(1, i)
                    .took(i == 5 ? 60_000 : 5_000)
                    .read(20_000, 1 << 18)
                    .counted(20, i == 5 ? 25_000_000 : 9_000)
                    .add();
        }

        StageVerdict stage =
                Verdicts.stage(log.sqlStage(1, 16, 0, 60_000, "[0]", 10, 20).end(61_000));

        assertThat(stage.remedy().orElseThrow().limits()).anyMatch(limit -> limit.startsWith("The stage has 2 joins"));
    }

    @Test
    void noKeyIsNamedIfABucketedTableMayBelongToAnyOfTwoJoins() {
        PlanText even = join("[id#4], [m#5], Inner", shuffle("id#4", 11), shuffle("m#5", 12));

        assertThat(remedyOfHotInput(join("[id#4], [other#7], Inner", even, BUCKETED), 10)
                        .sqlCode())
                .startsWith("SELECT yourKey, count(*)");
    }

    @Test
    void rowsWithANullInAnyKeyAreTakenPastTheJoin() {
        PlanText plan = join("[k#1, m#2], [id#4, n#5], LeftOuter", shuffle("k#1, m#2", 10), shuffle("id#4, n#5", 11));

        assertThat(remedyOfHotInput(plan, 10).sqlCode())
                .contains("WHERE a.k IS NOT NULL AND a.m IS NOT NULL", "WHERE (a.k IS NULL OR a.m IS NULL)");
    }

    @Test
    void rowsWithNullsStayInTheJoinIfALaterKeyIsNullSafe() {
        String keys = "[k#1, coalesce(m#2, 0), isnull(m#2)], [id#4, coalesce(n#5, 0), isnull(n#5)], LeftOuter";

        assertThat(remedyOfHotInput(join(keys, shuffle("k#1", 10), shuffle("id#4", 11)), 10)
                        .sqlCode())
                .contains("a.k = b.id AND a.m <=> b.n")
                .doesNotContain("IS NULL");
    }
}
