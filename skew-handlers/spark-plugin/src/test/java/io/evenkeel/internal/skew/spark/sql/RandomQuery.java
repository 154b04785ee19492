package io.evenkeel.internal.skew.spark.sql;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A random query over the tables of {@link TwoSessions} whose rows SQL defines exactly. Each step reads and returns
 * the columns {@code k}, {@code id}, {@code t} and {@code v}, so steps combine freely.
 */
final class RandomQuery {

    private static final List<String> KEYS = List.of(
            "k",
            "k",
            "int(k)",
            "concat('key ', k)",
            "case when k = 0 then if(id % 2 = 0, double('0.0'), double('-0.0')) when k = 1 then double('NaN')"
                    + " else k / 4 end",
            "cast(k as decimal(25, 2))",
            "date_add(date '2020-01-01', int(k))");

    private static final String TOTAL_ORDER = "order by t desc nulls first, id, v";

    private static final List<String> WINDOWS = List.of(
            "row_number() over (%s " + TOTAL_ORDER + ")",
            "rank() over (%s order by t)",
            "dense_rank() over (%s order by t desc)",
            "1000000 * percent_rank() over (%s order by t)",
            "1000000 * cume_dist() over (%s order by t, v)",
            "ntile(7) over (%s " + TOTAL_ORDER + ")",
            "lag(v) over (%s " + TOTAL_ORDER + ")",
            "lag(v, 40, -1) over (%s " + TOTAL_ORDER + ")",
            "length(lead(concat('v', id), 3, '') over (%s " + TOTAL_ORDER + "))",
            "lead(v, 2) over (%s " + TOTAL_ORDER + ")",
            "sum(v) over (%s order by t)",
            "sum(v) over (%s " + TOTAL_ORDER + " rows unbounded preceding)",
            "100 * sum(cast(v / 8 as decimal(20, 3))) over (%s order by t)",
            "100 * sum(cast(v / 8 as decimal(8, 1))) over (%s order by t)",
            "count(v) over (%s order by t)",
            "min(v) over (%s order by t)",
            "ascii(max(string(id)) over (%s order by t desc))",
            "count(*) over (%s)",
            "max(v) over (%s)",
            "1000 * avg(v) over (%s)",
            "1000 * avg(cast(v as decimal(18, 2))) over (%s)",
            "sum(v) over (%s order by t rows between unbounded preceding and unbounded following)",
            "sum(v) over (%s " + TOTAL_ORDER + " rows 2 preceding)");

    private final Random random;
    private final String key;
    private final String text;
    private final boolean isSorted;
    private final Map<String, String> settings = new TreeMap<>();
    private boolean hasMultiplied;

    RandomQuery(long seed) {
        random = new Random(new java.util.SplittableRandom(seed).nextLong());
        key = pick(KEYS);
        String query = table(pick(List.of("hot", "hot", "nulls", "several", "several", "clustered")));
        isSorted = random.nextInt(12) == 0;
        int steps = isSorted ? random.nextInt(2) : 1 + random.nextInt(2) + random.nextInt(4) / 3;
        for (int step = 0; step < steps; step++) {
            query = "(" + step(query, step == 0) + ")";
        }
        // Which of -0.0 and 0.0 represents a group is not defined.
        text = "select replace(string(k), '-0.0', '0.0') key, id, t, v from " + query
                + (isSorted ? " order by k" + pick(List.of("", " desc", " nulls last")) : "");
        sometimes(12, "spark.sql.codegen.wholeStage", "true");
        if (!settings.isEmpty()) {
            settings.put("spark.sql.codegen.factoryMode", "FALLBACK");
        }
        sometimes(4, "spark.sql.adaptive.coalescePartitions.enabled", "false");
        sometimes(4, "spark.sql.adaptive.skewJoin.skewedPartitionThresholdInBytes", "1k");
        sometimes(4, "spark.sql.shuffle.partitions", "12");
        sometimes(4, "spark.sql.execution.replaceHashWithSortAgg", "true");
        if (text.contains(" filter (")) {
            // With this setting, Spark 3.5 itself drops the filter when it merges the steps of an aggregation.
            settings.remove("spark.sql.execution.replaceHashWithSortAgg");
        }
        sometimes(6, "spark.evenkeel.skew.cores", "16");
        sometimes(2, "spark.sql.ansi.enabled", String.valueOf(random.nextBoolean()));
    }

    String text() {
        return text;
    }

    boolean isSorted() {
        return isSorted;
    }

    Map<String, String> settings() {
        return settings;
    }

    private void sometimes(int oneIn, String setting, String value) {
        if (random.nextInt(oneIn) == 0) {
            settings.put(setting, value);
        }
    }

    private String table(String name) {
        return "(select " + key + " k, id, t, v from " + name + ")";
    }

    private String step(String input, boolean isFirst) {
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3, 4, 5 -> join(input);
            // Most aggregations of a table leave no skew.
            case 6, 7 -> isFirst && random.nextInt(3) > 0 ? join(input) : aggregate(input);
            default -> window(input);
        };
    }

    private String join(String input) {
        boolean multiplies = !hasMultiplied && random.nextInt(3) == 0;
        hasMultiplied |= multiplies;
        String other = table(multiplies ? "warm" : pick(List.of("dim", "dim", "sparse")));
        if (random.nextInt(6) == 0) {
            other = "(" + (random.nextBoolean() ? aggregate(other) : window(other)) + ")";
        }
        boolean isLeft = random.nextInt(5) < 3;
        String left = (isLeft ? input : other) + " a";
        String right = (isLeft ? other : input) + " b";
        String condition = (random.nextInt(8) == 0 ? "a.k <=> b.k" : "a.k = b.k")
                + pick(List.of("", "", "", " and a.v < b.v", " and (a.id + b.id) % 97 = 0", " and a.t <> b.t + 100"));
        String hint = pick(List.of("", "", "", "", "/*+ shuffle_hash(b) */ ", "/*+ shuffle_hash(a) */ "));
        String type = pick(List.of("inner", "left", "left", "right", "full", "full", "semi", "anti", "exists"));
        String from = " from " + left + " " + type + " join " + right + " on " + condition;
        return switch (type) {
            case "exists" ->
                "select * from " + left + " where a.t < 9 or exists (select 1 from " + right + " where " + condition
                        + ")";
            case "semi", "anti" -> "select " + hint + "a.*" + from;
            default ->
                "select " + hint + (type.equals("full") ? "coalesce(a.k, b.k)" : type.equals("right") ? "b.k" : "a.k")
                        + " k, (31 * coalesce(a.id, 5) + coalesce(b.id, 7)) % 10007 id, coalesce(a.t, b.t) t,"
                        + " coalesce(a.v, 100) - coalesce(b.v, 200) v" + from;
        };
    }

    private String aggregate(String input) {
        String value = pick(List.of(
                "sum(v)",
                "sum(v) filter (where t > 5)",
                "count(distinct v)",
                "length(max(string(v)))",
                "100 * avg(v)",
                "size(collect_set(id))",
                "size(collect_list(v)) + size(collect_set(string(id)))",
                "2 * median(v)"));
        boolean isFiner = random.nextInt(4) == 0;
        return "select k, count(*) id, " + (isFiner ? "t" : "max(t) t") + ", bigint(" + value + ") v from " + input
                + " group by k" + (isFiner ? ", t" : "");
    }

    private String window(String input) {
        String partition = "partition by k" + (random.nextInt(6) == 0 ? ", id % 2" : "");
        if (random.nextInt(10) == 0) {
            return "select k, id, t, r v from (select *, bigint(rank() over (" + partition + " order by t)) r from "
                    + input + ") where r <= 5";
        }
        String value = "bigint(" + pick(WINDOWS).formatted(partition) + ")";
        String id = random.nextInt(3) == 0 ? "id + bigint(" + pick(WINDOWS).formatted(partition) + ") % 10007" : "id";
        return "select k, new_id id, t, new_v v from (select k, t, " + id + " new_id, " + value
                + " % 100003 new_v from " + input + ")" + pick(List.of("", "", " where t <> 11"));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
