package io.evenkeel.internal.sparkruns;

import static io.evenkeel.internal.sparkruns.QueryPrograms.collect;
import static io.evenkeel.internal.sparkruns.SqlCause.table;

import io.evenkeel.testing.labelled.Work;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.TaskContext;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.storage.StorageLevel;
import scala.Tuple2;

/**
 * Programs whose executors are processes of their own, also such that come and go, whose logs mended rules of the report.
 * Stateless.
 */
final class ExecutorPrograms {

    private ExecutorPrograms() {}

    static List<LabelledProgram> all() {
        return List.of(
                Program.of("level groups in executors", "none", (spark, random, directory) -> {
                            table(spark, "t", 120_000, "mix(id) % 4000");
                            spark.sql("SELECT k, sum(work(v, 300)) FROM t GROUP BY k")
                                    .collect();
                        })
                        .inExecutors(),
                Program.of("a hot join in executors", "data-skew", (spark, random, directory) -> {
                            table(
                                    spark,
                                    "a",
                                    80_000,
                                    "if(part(id) < " + random.nextDouble(0.4, 0.7) + ", 0, mix(id) % 2000)");
                            table(spark, "b", 40_000, "id");
                            spark.sql("SELECT sum(work(a.v, 200)) FROM a JOIN b ON a.k = b.k")
                                    .collect();
                        })
                        .asPlanned()
                        .inExecutors(),
                Program.of("executors that come while level tasks run", "none", (spark, random, directory) -> {
                            long millis = random.nextLong(400, 600);
                            pauses(spark, 100, millis).count();
                        })
                        .inExecutors()
                        .with("spark.dynamicAllocation.enabled", "true")
                        .with("spark.dynamicAllocation.initialExecutors", "1"),
                Program.of("rows kept before the executors came", "locality-wait", (spark, random, directory) -> {
                            Work.pause(TimeUnit.SECONDS.toNanos(12)); // until one executor is left
                            JavaRDD<Long> kept = RddPrograms.context(spark)
                                    .parallelize(List.of(1L), 1)
                                    .flatMap(n -> java.util.stream.LongStream.range(0, 400)
                                            .iterator())
                                    .repartition(40)
                                    .persist(StorageLevel.MEMORY_ONLY());
                            kept.count();
                            long nanos = TimeUnit.MILLISECONDS.toNanos(random.nextLong(130, 170));
                            kept.map(n -> Work.slowly(n, nanos)).count();
                        })
                        .inExecutors()
                        .with("spark.locality.wait", "60s")
                        .with("spark.dynamicAllocation.enabled", "true")
                        .with("spark.dynamicAllocation.initialExecutors", "1")
                        .with("spark.dynamicAllocation.minExecutors", "1")
                        .with("spark.dynamicAllocation.executorIdleTimeout", "6s")
                        .with("spark.dynamicAllocation.shuffleTracking.timeout", "6s"),
                Program.of(
                                "an executor that dies",
                                "none",
                                (spark, random, directory) -> pauses(spark, 60, 500)
                                        .mapPartitionsWithIndex(
                                                (index, rows) -> {
                                                    if (index == 17
                                                            && TaskContext.get().attemptNumber() == 0) {
                                                        Runtime.getRuntime().halt(3);
                                                    }
                                                    return rows;
                                                },
                                                false)
                                        .count())
                        .inExecutors(),
                Program.of(
                                "a sort in small executors",
                                "spill",
                                (spark, random, directory) -> RddPrograms.numbers(
                                                spark, random.nextLong(1_200_000, 1_600_000))
                                        .mapToPair(n -> new Tuple2<>(
                                                Long.toString(Work.mixed(n), 36)
                                                        + Long.toString(Work.mixed(~n), 36)
                                                        + Long.toString(Work.mixed(n * 31), 36)
                                                        + Long.toString(Work.mixed(n * 37), 36),
                                                n))
                                        .repartitionAndSortWithinPartitions(new org.apache.spark.HashPartitioner(8))
                                        .count())
                        .inExecutors()
                        .in(LabelledProgram.Troubled.LAST)
                        .with("spark.memory.fraction", "0.05"),
                Program.of("a query for which executors come", "none", (spark, random, directory) -> {
                            table(spark, "t", 100_000, "mix(id) % 4000");
                            collect(spark, "SELECT sum(work(v, 400)) FROM (SELECT /*+ REPARTITION(80) */ v FROM t)");
                        })
                        .inExecutors()
                        .with("spark.dynamicAllocation.enabled", "true")
                        .with("spark.dynamicAllocation.initialExecutors", "1"));
    }

    /** As many tasks, each of which takes so long. */
    private static JavaRDD<Long> pauses(org.apache.spark.sql.SparkSession spark, int tasks, long millis) {
        List<Long> numbers = java.util.stream.LongStream.range(0, tasks).boxed().toList();
        return RddPrograms.context(spark)
                .parallelize(numbers, tasks)
                .map(n -> Work.slowly(n, TimeUnit.MILLISECONDS.toNanos(millis)));
    }
}
