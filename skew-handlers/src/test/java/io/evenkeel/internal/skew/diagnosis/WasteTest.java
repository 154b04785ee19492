package io.evenkeel.internal.skew.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.skew.diagnosis.judge.Observation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What queries waste without any skew, as their plans count it. */
class WasteTest {

    /** A query of one stage of four tasks; the driver counts what it is told of the plan's metrics. */
    private static List<String> said(PlanText plan, String driverMetrics, int reported, long value) {
        LogBuilder log = new LogBuilder("waste").executor("1", "host1", 4).query(0, plan, 0);
        for (int i = 0; i < 4; i++) {
            log.task(0, i).took(20_000).read(100_000, 1 << 20).add();
        }
        log.line("{\"Event\":\"org.apache.spark.sql.execution.ui.SparkListenerDriverAccumUpdates\",\"executionId\":0,"
                + "\"accumUpdates\":" + driverMetrics + "}");
        log.line("{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":0,\"Stage Name\":\"save\","
                + "\"Number of Tasks\":4,\"Submission Time\":1700000000000,\"Completion Time\":1700000020000,"
                + "\"Accumulables\":[{\"ID\":" + reported + ",\"Value\":\"" + value + "\",\"Metadata\":\"sql\"}]}}");
        return Verdicts.of(log.end(21_000)).observations().stream()
                .map(Observation::text)
                .toList();
    }

    @Test
    void manySmallFilesAreNamedWithWhatToDo() {
        PlanText scan = PlanText.of("Scan csv ", "FileScan csv [k#1] Location: InMemoryFileIndex(1 paths)[file:/in]")
                .with("number of files read=5", "size of files read=6", "number of output rows=7");
        PlanText write = PlanText.of(
                        "Execute InsertIntoHadoopFsRelationCommand",
                        "Execute InsertIntoHadoopFsRelationCommand file:/out, false, [day#1], Parquet, [path=/out]",
                        scan)
                .with("number of written files=1", "written output=2");

        assertThat(said(write, "[[1,4000],[2,40960000],[5,3000],[6,3072000]]", 7, 1))
                .anyMatch(text -> text.contains("writes 4000 files of 10.0 KB on average; repartition by day first"))
                .anyMatch(text -> text.contains("the 3000 files that Scan csv reads have 1.00 KB on average"));
    }

    @Test
    void aBroadcastSideThatIsTooLargeIsNamed() {
        PlanText join = PlanText.of(
                        "BroadcastHashJoin",
                        "BroadcastHashJoin [k#1], [k#2], Inner, BuildRight, false",
                        PlanText.of("BroadcastExchange", "BroadcastExchange HashedRelationBroadcastMode")
                                .with("data size=1", "time to collect=2", "time to build=3"))
                .with("number of output rows=7");

        assertThat(said(join, "[[1,1073741824],[2,30000],[3,12000]]", 7, 1))
                .anyMatch(text -> text.contains("a join's broadcast side has 1.00 GB and took 12.0 s"));
    }

    @Test
    void timeInPythonIsNamed() {
        PlanText python = PlanText.of("BatchEvalPython", "BatchEvalPython [score(v#1)], [pythonUDF0#2]")
                .with("time to run Python workers=9");

        assertThat(said(python, "[]", 9, 72_000))
                .anyMatch(text -> text.contains("spends 90 % of its task time in Python (BatchEvalPython)"));
    }

    private static PlanText write(String columns, PlanText input) {
        return PlanText.of(
                        "Execute InsertIntoHadoopFsRelationCommand",
                        "Execute InsertIntoHadoopFsRelationCommand file:/out, false, " + columns
                                + "Parquet, [path=/out]",
                        input)
                .with("number of written files=1", "written output=2");
    }

    @Test
    void repartitioningIsNotAdvisedWhereItLeavesAsManyFiles() {
        PlanText byUser = PlanText.of("Exchange", "Exchange hashpartitioning(user#1, 4), REPARTITION_BY_NUM")
                .with("records read=7");
        PlanText range =
                PlanText.of("Range", "Range (0, 400, step=1, splits=4)").with("number of output rows=7");

        assertThat(said(write("[user#1], ", byUser), "[[1,4000],[2,40960000]]", 7, 1))
                .singleElement()
                .asString()
                .contains("partition by columns with fewer values")
                .doesNotContain("repartition");
        assertThat(said(write("", range), "[[1,4000],[2,40960000]]", 7, 1))
                .singleElement()
                .asString()
                .contains("maxRecordsPerFile")
                .doesNotContain("repartition");
    }
}
