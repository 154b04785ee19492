package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.apache.spark.MapOutputTrackerMaster;
import org.apache.spark.SparkEnv;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.execution.adaptive.AdaptiveSparkPlanExec;
import org.apache.spark.sql.execution.adaptive.ShuffleQueryStageExec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the sizes of a shuffle are read and judged before any job runs. */
@Tag("slow")
class SuspectsTest {

    private final TwoSessions sessions = TwoSessions.SHARED;

    /** The key's partition is less than six deviations above the median on each side. */
    @Test
    void aKeyThatMultipliesIsFoundIfItStandsOutOnlyOnBothSidesTogether() {
        String side = "(select if(id < 165, 0, id) k, xxhash64(id, %d) v from range(0, 12800, 1, 2))";
        String query = "select count(*), sum(a.v % 7 + b.v % 5) from " + side.formatted(1) + " a join "
                + side.formatted(2) + " b on a.k = b.k";
        Map<String, String> settings = Map.of("spark.sql.shuffle.partitions", "32", "spark.evenkeel.skew.cores", "32");

        assertThat(sessions.compare(query, settings).rewrites()).hasSize(1);
    }

    @Test
    void mappersThatRanAgainAreCountedOnce() {
        Dataset<Row> query = sessions.extended().sql("select k, rank() over (partition by k + 1 order by t) from even");
        sessions.actual(Map.of(), () -> TwoSessions.rows(query));
        ShuffleQueryStageExec stage = Plans.nodes(
                        ((AdaptiveSparkPlanExec) query.queryExecution().executedPlan()).executedPlan())
                .filter(ShuffleQueryStageExec.class::isInstance)
                .map(ShuffleQueryStageExec.class::cast)
                .findFirst()
                .orElseThrow();
        ShuffleInput before = new ShuffleInput(stage);

        ((MapOutputTrackerMaster) SparkEnv.get().mapOutputTracker())
                .removeOutputsOnExecutor(SparkEnv.get().executorId());
        sessions.actual(Map.of(), () -> TwoSessions.rows(query));

        assertThat(before.totalRows()).isEqualTo(400);
        assertThat(stage.shuffle().runtimeStatistics().rowCount().get().longValue())
                .isEqualTo(800);
        // Spark rounds the size of a block up by at most a tenth.
        assertThat(new ShuffleInput(stage).totalRows()).isBetween(400.0, 445.0);
        assertThat(new ShuffleInput(stage).totalBytes()).isBetween(before.totalBytes(), 1.12 * before.totalBytes());
    }
}
