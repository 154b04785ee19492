package io.evenkeel.internal.skew.spark.program;

import io.evenkeel.spark.SkewExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.api.java.UDF2;
import org.apache.spark.sql.types.DataTypes;

/** Times queries in one JVM, in sessions with and without the extension. All of Spark's size limits are the defaults. */
public final class TimedQueries {

    private static final Map<String, String> SKEWED = new TreeMap<>(Map.of(
            "full-join", "select sum(wait(a.id, b.id)), max(a.text) from hot a full join dim b on a.k = b.k",
            "join-then-sum",
                    "select sum(hash(k, s, t)) from (select a.k, sum(wait(a.id, b.id)) s, max(length(a.text) + b.id) t"
                            + " from dim b left join hot a on a.k = b.k group by b.k, a.k)",
            "window",
                    "select sum(wait(id, n)), max(text) from (select *, bigint(row_number() over (partition by k"
                            + " order by text, id)) n from hot)"));

    private static final List<String> BALANCED = List.of(
            "select sum(hash(a.id, b.id)) from even a full join dim b on a.k = b.k",
            "select sum(hash(k, s)) from (select k, sum(id) s from even group by k)",
            "select sum(hash(id, n)) from (select id, rank() over (partition by k order by id) n from even)");

    private static final int WARM_UP_ROUNDS = 3;

    private TimedQueries() {}

    /** Takes {@code wall} or {@code cpu}, and the number of rounds. */
    public static void main(String[] arguments) {
        SparkSession plain = session(SparkSession.builder());
        SparkSession extended = session(SparkSession.builder().withExtensions(new SkewExtension()));
        int rounds = Integer.parseInt(arguments[1]);
        if (arguments[0].equals("wall")) {
            wallTimes(plain, extended, rounds);
        } else {
            cpuTimes(List.of(plain, extended, session(SparkSession.builder())), rounds);
        }
        plain.stop();
    }

    /** Prints for each round and skewed query its name and its milliseconds without and with the extension. */
    private static void wallTimes(SparkSession plain, SparkSession extended, int rounds) {
        SKEWED.values().forEach(query -> result(extended, query));
        for (int round = 0; round < rounds; round++) {
            SKEWED.forEach((name, query) -> {
                long start = System.nanoTime();
                String expected = result(plain, query);
                long middle = System.nanoTime();
                String actual = result(extended, query);
                long end = System.nanoTime();
                if (!actual.equals(expected)) {
                    throw new IllegalStateException(name + " returned " + actual + " instead of " + expected);
                }
                System.out.println(name + " " + (middle - start) / 1_000_000 + " " + (end - middle) / 1_000_000);
            });
        }
    }

    /** Prints for each round the process's CPU milliseconds for the balanced queries in each session, in rotation. */
    private static void cpuTimes(List<SparkSession> sessions, int rounds) {
        List<Integer> order = new ArrayList<>(List.of(0, 1, 2));
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            long[] millis = new long[sessions.size()];
            for (String query : BALANCED) {
                for (int session : order) {
                    Duration start = cpuTime();
                    result(sessions.get(session), query);
                    millis[session] += cpuTime().minus(start).toMillis();
                }
            }
            Collections.rotate(order, 1);
            if (round >= 0) {
                System.out.println(millis[0] + " " + millis[1] + " " + millis[2]);
            }
        }
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static String result(SparkSession session, String query) {
        SparkSession.setActiveSession(session);
        return session.sql(query).collectAsList().toString();
    }

    private static SparkSession session(SparkSession.Builder builder) {
        SparkSession.clearActiveSession();
        SparkSession.clearDefaultSession();
        SparkSession spark = builder.getOrCreate();
        spark.udf().register("wait", new Wait(), DataTypes.LongType);
        spark.sql("select if(pmod(hash(id), 10) < 3, 0, id % 200000) k, id, repeat(string(id), 6) text"
                        + " from range(0, 1000000, 1, 16)")
                .createOrReplaceTempView("hot");
        spark.sql("select pmod(hash(id), 200000) k, id from range(0, 500000, 1, 4)")
                .createOrReplaceTempView("even");
        spark.sql("select id k, id from range(0, 200000, 1, 4)").createOrReplaceTempView("dim");
        return spark;
    }

    /** Stands for 25 microseconds of work for each row on a core of its own: it waits 5 ms for one row in 199. */
    private static final class Wait implements UDF2<Long, Long, Long> {

        private static final long serialVersionUID = 1;

        @Override
        public Long call(Long id, Long other) {
            if (id == null || other == null) {
                return 0L;
            }
            if (id % 199 == 0) {
                LockSupport.parkNanos(5_000_000);
            }
            return id ^ other;
        }
    }
}
