package io.evenkeel.internal.sparkruns;

import io.evenkeel.internal.skew.diagnosis.judge.RemedyKind;
import java.util.List;
import java.util.Map;
import org.apache.spark.SparkConf;
import org.apache.spark.sql.SparkSession;

/**
 * A query with a trouble, and how a reader follows the report's words: statements are run as they stand there, and only what
 * they leave open ({@code …}, {@code yourHotKey}) is filled in.
 *
 * @param remedy what the report must say
 * @param settings of Spark SQL, without their common beginning; those of the whole application with it
 * @param tables rows, perhaps a slash and slices, and the expression of the key of each view
 * @param query the troubled query
 * @param words which line of the advice is followed, by a part of it; all {@code SET} lines if empty, one if it begins so
 * @param filled what a reader puts into the gaps of that line, in the order of the gaps
 * @param around what is done with the rows of that line; {@code $} stands for it
 */
record SqlAdvice(
        String name,
        RemedyKind remedy,
        Map<String, String> settings,
        Map<String, String> tables,
        String query,
        String words,
        List<String> filled,
        String around) {

    private static final String HOT = "if(part(id) < 0.5, 0, mix(id) % 2000)";
    private static final Map<String, String> PLAIN =
            Map.of("adaptive.enabled", "false", "autoBroadcastJoinThreshold", "-1");
    private static final String JOINED = "SELECT sum(work(a.v, 300)) FROM skewed a JOIN other b ON a.k = b.k";
    private static final String JOINED_GROUPS = "SELECT max(s) FROM (SELECT a.k, sum(work(a.v, 300)) AS s"
            + " FROM skewed a JOIN other b ON a.k = b.k GROUP BY a.k)";
    private static final String LISTS = "SELECT max(s) FROM (SELECT k, aggregate(collect_list(text), 0L,"
            + " (s, x) -> s + work(hash(x), 300)) AS s FROM t GROUP BY k)";

    static List<SqlAdvice> all() {
        return List.of(
                new SqlAdvice(
                        "a hot join, left to adaptive execution",
                        RemedyKind.SPLIT_HOT_KEYS,
                        PLAIN,
                        Map.of("skewed", "100000 " + HOT, "other", "60000 id"),
                        JOINED,
                        "",
                        List.of(),
                        JOINED),
                new SqlAdvice(
                        "a hot join, salted by hand",
                        RemedyKind.SPLIT_HOT_KEYS,
                        PLAIN,
                        Map.of("skewed", "100000 " + HOT, "other", "60000 id"),
                        JOINED,
                        "AS skew_salt FROM skewed",
                        List.of("sum(work(a.v, 300))"),
                        "$"),
                new SqlAdvice(
                        "a hot join with a small side",
                        RemedyKind.BROADCAST_SMALL_SIDE,
                        PLAIN,
                        Map.of("skewed", "100000 " + HOT, "other", "2000 id"),
                        JOINED,
                        "BROADCAST",
                        List.of("sum(work(a.v, 300))"),
                        "$"),
                new SqlAdvice(
                        "a join that explodes, filtered",
                        RemedyKind.FILTER_FREQUENT_KEY,
                        PLAIN,
                        Map.of("a", "50000 if(id < 900, 0, id)", "b", "50000 if(id < 900, 0, id)"),
                        "SELECT sum(work(a.v * b.v, 20)) FROM a JOIN b ON a.k = b.k",
                        "<> 'yourHotKey'",
                        List.of("sum(work(a.v * b.v, 20))"),
                        "$"),
                new SqlAdvice(
                        "a hot directory, salted",
                        RemedyKind.SALT_WRITES,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.6, 0, mix(id) % 40)"),
                        "CREATE TABLE saved USING parquet PARTITIONED BY (k) AS"
                                + " SELECT work(v, 300) AS w, text, k FROM (SELECT /*+ REPARTITION(k) */ * FROM t)",
                        "k, skew_salt)",
                        List.of(),
                        "CREATE TABLE saved USING parquet PARTITIONED BY (k) AS SELECT work(v, 300) AS w, text, k FROM"
                                + " ($)"),
                new SqlAdvice(
                        "a hot directory, rebalanced",
                        RemedyKind.SALT_WRITES,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.6, 0, mix(id) % 40)"),
                        "CREATE TABLE saved USING parquet PARTITIONED BY (k) AS"
                                + " SELECT work(v, 300) AS w, text, k FROM (SELECT /*+ REPARTITION(k) */ * FROM t)",
                        "REBALANCE",
                        List.of(),
                        "CREATE TABLE saved USING parquet PARTITIONED BY (k) AS SELECT work(v, 300) AS w, text, k FROM"
                                + " ($)"),
                new SqlAdvice(
                        "one task that reads",
                        RemedyKind.DIVIDE_INPUT,
                        PLAIN,
                        Map.of("t", "30000/1 id"),
                        "SELECT max(work(v, 300)) FROM t",
                        "REPARTITION(32)",
                        List.of(),
                        "SELECT max(work(v, 300)) FROM ($)"),
                new SqlAdvice(
                        "one task that computes and writes",
                        RemedyKind.NO_COALESCE,
                        PLAIN,
                        Map.of("t", "30000 work(id, 300)"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') SELECT /*+ COALESCE(1) */ *"
                                + " FROM t",
                        "REPARTITION(1)",
                        List.of(),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') $"),
                new SqlAdvice(
                        "long lists",
                        RemedyKind.GROUP_IN_PARTS,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.8, 0, mix(id) % 20000)"),
                        LISTS,
                        "AS part, collect_list",
                        List.of(),
                        "SELECT max(aggregate(c, 0L, (s, x) -> s + work(hash(x), 300))) FROM ($) AS lists(k, part, c)"),
                new SqlAdvice(
                        "a hot window",
                        RemedyKind.SMALLER_WINDOWS,
                        PLAIN,
                        Map.of("t", "100000 " + HOT),
                        "SELECT max(work(r, 300)) FROM (SELECT sum(v) OVER (PARTITION BY k ORDER BY ts) AS r FROM t)",
                        "yourBucket",
                        List.of("v"),
                        "SELECT max(work(r, 300)) FROM ($) AS sums(v, r)"),
                new SqlAdvice(
                        "a hot sort",
                        RemedyKind.SORT_BY_MORE,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.5, 7, mix(id))"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT')"
                                + " SELECT work(v, 300), text FROM (SELECT * FROM t ORDER BY k)",
                        "ORDER BY k, id",
                        List.of("*"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT')"
                                + " SELECT work(v, 300), text FROM ($)"),
                new SqlAdvice(
                        "one long list among short ones",
                        RemedyKind.DIVIDE_BEHIND_EXPLODE,
                        PLAIN,
                        Map.of("t", "1600 sequence(1, if(id = 77, 50000, 5))"),
                        "SELECT max(work(x, 300)) FROM (SELECT explode(k) AS x FROM t)",
                        "explode(list)",
                        List.of(),
                        "SELECT max(work(x, 300)) FROM ($)"),
                new SqlAdvice(
                        "partitions that were merged",
                        RemedyKind.KEEP_APART,
                        Map.of(),
                        Map.of("t", "40000 mix(id) % 4000"),
                        LISTS,
                        "",
                        List.of(),
                        LISTS),
                new SqlAdvice(
                        "three partitions",
                        RemedyKind.MORE_PARTITIONS,
                        Map.of("adaptive.enabled", "false", "shuffle.partitions", "3"),
                        Map.of("t", "60000 mix(id) % 4000"),
                        LISTS,
                        "",
                        List.of(),
                        LISTS),
                new SqlAdvice(
                        "a window over all rows",
                        RemedyKind.PARTITION_WINDOWS,
                        PLAIN,
                        Map.of("t", "30000 mix(id) % 500"),
                        "SELECT max(work(r, 250)) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t)",
                        "row_number",
                        List.of("v"),
                        "SELECT max(work(r + v, 250)) FROM ($) AS numbered(v, r)"),
                new SqlAdvice(
                        "repartition to too many",
                        RemedyKind.FEWER_PARTITIONS,
                        Map.of("adaptive.enabled", "false", "spark.master", "local[4]"),
                        Map.of("t", "6000 id"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT')"
                                + " SELECT /*+ REPARTITION(600) */ * FROM t",
                        "REPARTITION(1)",
                        List.of(),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') $"),
                new SqlAdvice(
                        "partitions with next to nothing",
                        RemedyKind.FEWER_PARTITIONS,
                        Map.of("adaptive.enabled", "false", "shuffle.partitions", "300", "spark.master", "local[4]"),
                        Map.of("t", "6000 id % 2000"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') SELECT k, max(v) FROM t GROUP"
                                + " BY k",
                        "",
                        List.of(),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') SELECT k, max(v) FROM t GROUP"
                                + " BY k"),
                new SqlAdvice(
                        "partitions with next to nothing, fewer of them",
                        RemedyKind.FEWER_PARTITIONS,
                        Map.of("adaptive.enabled", "false", "shuffle.partitions", "300", "spark.master", "local[4]"),
                        Map.of("t", "6000 id % 2000"),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') SELECT k, max(v) FROM t GROUP"
                                + " BY k",
                        "SET spark.sql.shuffle.partitions",
                        List.of(),
                        "INSERT OVERWRITE DIRECTORY USING parquet OPTIONS (path 'OUT') SELECT k, max(v) FROM t GROUP"
                                + " BY k"),
                new SqlAdvice(
                        "repartition to too few",
                        RemedyKind.MORE_PARTITIONS,
                        PLAIN,
                        Map.of("t", "50000 id"),
                        "SELECT max(work(v, 300)) FROM (SELECT /*+ REPARTITION(2) */ * FROM t)",
                        "REPARTITION(32)",
                        List.of(),
                        "SELECT max(work(v, 300)) FROM ($)"),
                new SqlAdvice(
                        "divided by a hot column",
                        RemedyKind.REPARTITION_EVENLY,
                        PLAIN,
                        Map.of("t", "100000 " + HOT),
                        "SELECT max(work(v, 300)) FROM (SELECT /*+ REPARTITION(k) */ * FROM t)",
                        "REPARTITION(32)",
                        List.of(),
                        "SELECT max(work(v, 300)) FROM ($)"),
                new SqlAdvice(
                        "a costly step behind a limit",
                        RemedyKind.DIVIDE_BEHIND_LIMIT,
                        PLAIN,
                        Map.of("t", "60000 id"),
                        "SELECT max(work(v, 400)) FROM (SELECT * FROM t LIMIT 20000)",
                        "REPARTITION(32)",
                        List.of("* FROM t", "20000"),
                        "SELECT max(work(v, 400)) FROM ($)"),
                new SqlAdvice(
                        "a hot join whose groups need the same key",
                        RemedyKind.SPLIT_HOT_KEYS,
                        PLAIN,
                        Map.of("skewed", "100000 " + HOT, "other", "60000 id"),
                        JOINED_GROUPS,
                        "",
                        List.of(),
                        JOINED_GROUPS),
                new SqlAdvice(
                        "a join that explodes, one side aggregated",
                        RemedyKind.FILTER_FREQUENT_KEY,
                        PLAIN,
                        Map.of("a", "50000 if(id < 900, 0, id)", "b", "50000 if(id < 900, 0, id)"),
                        "SELECT sum(work(a.v * b.v, 20)) FROM a JOIN b ON a.k = b.k",
                        "sum(v) AS v FROM b",
                        List.of("sum(work(a.v * b.v, 20))"),
                        "$"),
                new SqlAdvice(
                        "a join that explodes, salted",
                        RemedyKind.FILTER_FREQUENT_KEY,
                        PLAIN,
                        Map.of("skewed", "50000 if(id < 900, 0, id)", "other", "50000 if(id < 900, 0, id)"),
                        "SELECT sum(work(a.v * b.v, 20)) FROM skewed a JOIN other b ON a.k = b.k",
                        "AS skew_salt FROM skewed",
                        List.of("sum(work(a.v * b.v, 20))"),
                        "$"),
                new SqlAdvice(
                        "long lists without the one that says nothing",
                        RemedyKind.GROUP_IN_PARTS,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.8, 0, mix(id) % 20000)"),
                        LISTS,
                        "<> 'yourHotKey'",
                        List.of("aggregate(collect_list(text), 0L, (s, x) -> s + work(hash(x), 300))"),
                        "SELECT max(s) FROM ($) AS lists(s)"),
                new SqlAdvice(
                        "a long text of a key",
                        RemedyKind.FIND_KEYS,
                        PLAIN,
                        Map.of("t", "100000 if(part(id) < 0.6, 0, mix(id) % 20000)"),
                        "SELECT max(pause(cast(length(s) / 1000 AS int))) FROM"
                                + " (SELECT k, string_agg(text, ',') AS s FROM t GROUP BY k)",
                        "TABLESAMPLE",
                        List.of(),
                        "SELECT assert_true(max_by(k, n) = 0) FROM ($)"),
                new SqlAdvice(
                        "new rows that pass a filter",
                        RemedyKind.DIVIDE_BEHIND_FILTER,
                        PLAIN,
                        Map.of("t", "320000 mix(id) % 2000"),
                        "SELECT sum(work(v, 400)) FROM t WHERE id >= 300000",
                        "REPARTITION(32)",
                        List.of("id >= 300000"),
                        "SELECT sum(work(v, 400)) FROM ($)"),
                new SqlAdvice(
                        "three partitions that are merged",
                        RemedyKind.MORE_PARTITIONS,
                        Map.of("shuffle.partitions", "3"),
                        Map.of("t", "60000 mix(id) % 4000"),
                        LISTS,
                        "",
                        List.of(),
                        LISTS),
                new SqlAdvice(
                        "numbers that may have gaps",
                        RemedyKind.PARTITION_WINDOWS,
                        PLAIN,
                        Map.of("t", "30000 mix(id) % 500"),
                        "SELECT max(work(r, 250)) FROM (SELECT row_number() OVER (ORDER BY v) AS r FROM t)",
                        "monotonically_increasing_id",
                        List.of("v"),
                        "SELECT max(work(r + v, 250)) FROM ($) AS numbered(v, r)"),
                new SqlAdvice(
                        "all values worked on at once",
                        RemedyKind.WORK_BEFORE_MERGING,
                        PLAIN,
                        Map.of("t", "30000 id"),
                        "SELECT aggregate(collect_list(v), 0L, (s, x) -> s + work(x, 300)) FROM t",
                        "yourCostlyStep",
                        List.of(),
                        "$"),
                new SqlAdvice(
                        "slices with next to nothing",
                        RemedyKind.FEWER_PARTITIONS,
                        Map.of("adaptive.enabled", "false", "spark.master", "local[2]"),
                        Map.of("t", "6000/1500 id"),
                        "SELECT max(v) FROM t",
                        "COALESCE(",
                        List.of(),
                        "SELECT max(v) FROM ($)"),
                new SqlAdvice(
                        "a costly step behind the first rows",
                        RemedyKind.DIVIDE_BEHIND_LIMIT,
                        PLAIN,
                        Map.of("t", "60000 id"),
                        "SELECT max(work(v, 400)) FROM (SELECT * FROM t ORDER BY k LIMIT 20000)",
                        "REPARTITION(32)",
                        List.of("* FROM t ORDER BY k", "20000"),
                        "SELECT max(work(v, 400)) FROM ($)"),
                new SqlAdvice(
                        "a sort that spills",
                        RemedyKind.FIT_INTO_MEMORY,
                        Map.of(
                                "adaptive.enabled",
                                "false",
                                "shuffle.partitions",
                                "4",
                                "spark.memory.fraction",
                                "0.05",
                                "spark.master",
                                "local[4]"),
                        Map.of("t", "600000 sha2(cast(id AS string), 512)"),
                        "SELECT max(r) FROM (SELECT row_number() OVER (PARTITION BY k ORDER BY text) AS r FROM t)",
                        "",
                        List.of(),
                        "SELECT max(r) FROM (SELECT row_number() OVER (PARTITION BY k ORDER BY text) AS r FROM t)"));
    }

    /** Settings that can only be given when Spark starts. */
    SparkConf atStart() {
        SparkConf found = new SparkConf(false);
        settings.forEach((key, value) -> {
            if (key.startsWith("spark.")) {
                found.set(key, value);
            }
        });
        return found;
    }

    void prepare(SparkSession spark) {
        settings.forEach((key, value) -> {
            if (!key.startsWith("spark.")) {
                spark.conf().set("spark.sql." + key, value);
            }
        });
        tables.forEach((table, rows) -> {
            int blank = rows.indexOf(' ');
            String[] size = rows.substring(0, blank).split("/", -1);
            int slices = size.length == 1 ? SqlCause.SLICES : Integer.parseInt(size[1]);
            SqlCause.table(spark, table, Long.parseLong(size[0]), slices, rows.substring(blank + 1));
        });
    }

    /** Does what the advice says, and gives the query that a reader now runs. */
    String follow(SparkSession spark, String advice) {
        boolean isSetting = words.isEmpty() || words.startsWith("SET ");
        if (isSetting || words.equals("REBALANCE")) {
            advice.lines()
                    .map(SqlAdvice::withoutComment)
                    .filter(line -> line.startsWith(isSetting && !words.isEmpty() ? words : "SET "))
                    .forEach(line -> spark.sql(line.replace(";", "")));
        }
        if (isSetting) {
            return around;
        }
        String statement = statements(advice).stream()
                .filter(each -> each.contains(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the advice has no \"" + words + "\": " + advice));
        String text = statement
                .replace("'yourHotKey'", "0")
                .replace("yourGroup", "k")
                .replace("yourBucket", "date_trunc('day', ts)")
                .replace("(list)", "(k)")
                .replace("yourAggregate", "sum")
                .replace("yourCostlyStep(v)", "work(v, 300)");
        for (String gap : filled) {
            text = text.replaceFirst("…", gap.replace("$", "\\$"));
        }
        return around.replace("$", text);
    }

    /** Lines that begin with blanks, JOIN, FROM or GROUP go on with the statement before them. */
    private static List<String> statements(String advice) {
        List<String> found = new java.util.ArrayList<>();
        for (String line : advice.lines().map(SqlAdvice::withoutComment).toList()) {
            boolean goesOn = line.matches("(\\s+|JOIN |FROM |GROUP ).*") && !found.isEmpty();
            if (goesOn) {
                found.set(found.size() - 1, found.get(found.size() - 1) + "\n" + line);
            } else if (!line.isBlank()) {
                found.add(line);
            }
        }
        return found;
    }

    private static String withoutComment(String line) {
        return line.replaceAll("\\s*(--|      //).*$", "").replaceAll("\\s{6,}\\S.*$", "");
    }
}
