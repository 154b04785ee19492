package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.execution.SparkPlan;
import org.apache.spark.sql.execution.aggregate.BaseAggregateExec;
import org.apache.spark.sql.types.DataTypes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shuffles are lost after some result tasks have finished, and floating-point sums then come out differently. Blocks
 * arrive in a fixed order in local mode, so the function {@code rounded} stands in for another order of addition.
 */
@Tag("slow")
class PartialRecomputationTest {

    private static volatile double roundingError;

    private final TwoSessions sessions = TwoSessions.SHARED;

    @BeforeEach
    void registerFunction() {
        roundingError = 0;
        for (SparkSession session : List.of(sessions.plain(), sessions.extended())) {
            session.udf().register("rounded", (UDF1<Long, Double>) x -> x + roundingError, DataTypes.DoubleType);
        }
    }

    @Test
    void aGroupWhoseKeyIsAFloatingPointSumIsReturnedOnce() {
        String query = "select max(id) from (select a.k, a.id, sum(rounded(10 * a.id + b.id)) s"
                + " from hot a join warm b on a.k = b.k group by a.k, a.id) group by k, s";
        TwoSessions.Result expected = sessions.expected(query);

        TwoSessions.Result actual = withLossAfter(4, query);

        assertThat(actual.rewrites()).hasSize(1);
        actual.assertSameRows(expected, query);
    }

    @Test
    void anOuterJoinReturnsEachOuterRowOnceIfItsMatchDependsOnRounding() {
        String query = "select a.id, b.id, b.s from warm a left join (select k, id, sum(rounded(id)) s"
                + " from (select if(id < 1900, 0, id) k, id from range(0, 2000, 1, 2)) group by k, id) b"
                + " on a.k = b.k and b.s > a.id + 1899 and b.id < a.id + 1900";
        List<String> expected = outerIds(sessions.expected(query));

        TwoSessions.Result actual = withLossAfter(2, query);

        assertThat(outerIds(actual)).isEqualTo(expected);
        assertThat(actual.log()).anyMatch(line -> line.contains("a side of the join may differ"));
    }

    /** Spark 4.3 plans this with {@code bypassPartialAggregation}. */
    @Test
    void aFinalAggregationIsNotThePartialStepOfTheNext() {
        Dataset<Row> query = sessions.plain().sql("select distinct k from hot");
        SparkPlan lower = query.queryExecution().sparkPlan();
        SparkPlan upper = Plans.withChildren(lower, List.of(lower));

        assertThat(Aggregates.followsPartial((BaseAggregateExec) lower)).isTrue();
        assertThat(Aggregates.followsPartial((BaseAggregateExec) upper)).isFalse();
    }

    private static List<String> outerIds(TwoSessions.Result result) {
        return result.rows().stream().map(row -> row.split("\\|")[0]).sorted().toList();
    }

    /** Loses all shuffles after the first result tasks, and runs the others with another rounding error. */
    private TwoSessions.Result withLossAfter(int tasks, String query) {
        return sessions.actual(Map.of(), () -> {
            JavaRDD<Row> result = sessions.extended().sql(query).javaRDD();
            List<String> rows = new ArrayList<>(collect(result, 0, tasks));
            ((MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker())
                    .removeOutputsOnExecutor(SparkEnv.get().executorId());
            roundingError = 1e-9;
            rows.addAll(collect(result, tasks, result.getNumPartitions()));
            return rows;
        });
    }

    private static List<String> collect(JavaRDD<Row> result, int start, int end) {
        List<String> rows = new ArrayList<>();
        for (List<Row> partition :
                result.collectPartitions(IntStream.range(start, end).toArray())) {
            partition.forEach(row -> rows.add(row.mkString("|")));
        }
        return rows;
    }
}
