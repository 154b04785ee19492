package io.evenkeel.internal.scheduler.spark;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.SparkConf;

/** Derives from Spark's settings how many tasks run at a time. Stateless. */
final class Cores {

    private static final String EXECUTOR_CORES = "spark.executor.cores";
    private static final String DYNAMIC = "spark.dynamicAllocation.";

    /** Under dynamic allocation, jobs are planned for at most this many slots until more are present: 200 partitions. */
    private static final int MAX_DYNAMIC_SLOTS = 100;

    /** The default of YARN and Kubernetes. */
    private static final int DEFAULT_EXECUTORS = 2;

    private static final Pattern CORES_ARGUMENT = Pattern.compile("Executor.* --cores (\\d+)");
    private static final Pattern LOCAL = Pattern.compile("local(?:\\[(\\d+|\\*).*])?");
    private static final Pattern LOCAL_CLUSTER = Pattern.compile("local-cluster\\[\\s*(\\d+)\\s*,\\s*(\\d+).*");

    private Cores() {}

    /**
     * Returns the slots of the executor that this JVM is.
     *
     * @param command the main class and its arguments; every cluster manager passes the granted cores there
     */
    static int slotsOfExecutor(SparkConf spark, String command) {
        Matcher local = LOCAL.matcher(spark.get("spark.master", ""));
        Matcher argument = CORES_ARGUMENT.matcher(command);
        if (local.matches()) {
            String threads = Objects.requireNonNullElse(local.group(1), "1");
            return slots(
                    spark, threads.equals("*") ? Runtime.getRuntime().availableProcessors() : Long.parseLong(threads));
        }
        return slots(spark, argument.find() ? Long.parseLong(argument.group(1)) : spark.getInt(EXECUTOR_CORES, 1));
    }

    /**
     * Returns the slots that the application has requested, whether or not its executors have started; at least 1.
     *
     * @param workers returns the cores of each worker of a standalone cluster, or nothing if they are unknown
     */
    static int requestedSlots(SparkConf spark, Supplier<List<Integer>> workers) {
        String master = spark.get("spark.master", "");
        Matcher localCluster = LOCAL_CLUSTER.matcher(master);
        if (LOCAL.matcher(master).matches()) {
            return 1;
        } else if (localCluster.matches()) {
            return slots(spark, Long.parseLong(localCluster.group(1)) * Long.parseLong(localCluster.group(2)));
        }
        boolean isDynamic = spark.getBoolean(DYNAMIC + "enabled", false);
        int executorCores = spark.getInt(EXECUTOR_CORES, 1);
        if (!master.startsWith("spark://")) {
            long executors = spark.getInt("spark.executor.instances", DEFAULT_EXECUTORS);
            return isDynamic ? dynamicSlots(spark, executorCores) : slots(spark, executors * executorCores);
        }
        // A standalone application takes all cores of the cluster, up to spark.cores.max.
        List<Integer> cores = workers.get();
        long available = cores.stream()
                .mapToLong(ofWorker -> ofWorker - ofWorker % executorCores)
                .sum();
        long limit = spark.getLong("spark.cores.max", available);
        int slots = slots(spark, available == 0 ? limit : Math.min(limit, available));
        int largestWorker = cores.stream().max(Integer::compare).orElse(1);
        return isDynamic ? Math.min(slots, dynamicSlots(spark, spark.getInt(EXECUTOR_CORES, largestWorker))) : slots;
    }

    private static int dynamicSlots(SparkConf spark, long executorCores) {
        int initial = Stream.of(DYNAMIC + "minExecutors", DYNAMIC + "initialExecutors", "spark.executor.instances")
                .mapToInt(key -> spark.getInt(key, 0))
                .max()
                .orElseThrow();
        int max = slots(spark, spark.getInt(DYNAMIC + "maxExecutors", Integer.MAX_VALUE) * executorCores);
        return Math.max(slots(spark, initial * executorCores), Math.min(max, MAX_DYNAMIC_SLOTS));
    }

    private static int slots(SparkConf spark, long cores) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE / 4.0, cores / spark.getDouble("spark.task.cpus", 1)));
    }
}
