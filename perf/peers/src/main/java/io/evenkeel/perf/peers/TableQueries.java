package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.RunRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The table queries in SQL. Immutable.
 *
 * @param tables the columns of each table with their types
 * @param kept whether the tables are loaded before the queries; otherwise each query reads the files
 * @param large whether results may be as large as the tables, and are stored as tables
 * @param questions the queries by name, in order
 */
record TableQueries(Map<String, String> tables, boolean kept, boolean large, Map<String, String> questions) {

    /** The workloads that have such queries. */
    static final List<String> WORKLOADS = List.of("W9", "W10", "W11", "W12");

    /** Returns the queries of a run. */
    static TableQueries of(RunRequest request) {
        return switch (request.workload()) {
            case "W9" -> groups();
            case "W10" -> joins();
            case "W11" -> stations();
            case "W12" -> TpchQueries.all();
            default -> throw Peer.without(request);
        };
    }

    /** Returns the CSV delimiter; files with semicolons have no header. */
    static String separator(RunRequest request) {
        return request.workload().equals("W11") ? ";" : ",";
    }

    /** Returns whether the first line of a CSV file has the column names. */
    static boolean hasHeader(RunRequest request) {
        return !request.workload().equals("W11");
    }

    private static TableQueries groups() {
        Map<String, String> questions = new LinkedHashMap<>();
        questions.put("q1", "SELECT id1, sum(v1) AS v1 FROM groups GROUP BY id1");
        questions.put("q2", "SELECT id1, id2, sum(v1) AS v1 FROM groups GROUP BY id1, id2");
        questions.put("q3", "SELECT id3, sum(v1) AS v1, avg(v3) AS v3 FROM groups GROUP BY id3");
        questions.put("q4", "SELECT id4, avg(v1) AS v1, avg(v2) AS v2, avg(v3) AS v3 FROM groups GROUP BY id4");
        questions.put("q5", "SELECT id6, sum(v1) AS v1, sum(v2) AS v2, sum(v3) AS v3 FROM groups GROUP BY id6");
        questions.put(
                "q6", "SELECT id4, id5, median(v3) AS middle, stddev(v3) AS deviation FROM groups GROUP BY id4, id5");
        questions.put("q7", "SELECT id3, max(v1) - min(v2) AS range_v1_v2 FROM groups GROUP BY id3");
        questions.put(
                "q8",
                "SELECT id6, v3 FROM (SELECT id6, v3, row_number() OVER (PARTITION BY id6 ORDER BY v3 DESC) AS place"
                        + " FROM groups) AS numbered WHERE place <= 2");
        questions.put("q9", "SELECT id2, id4, power(corr(v1, v2), 2) AS r2 FROM groups GROUP BY id2, id4");
        questions.put(
                "q10",
                "SELECT id1, id2, id3, id4, id5, id6, sum(v3) AS v3, count(*) AS n FROM groups"
                        + " GROUP BY id1, id2, id3, id4, id5, id6");
        return new TableQueries(
                Map.of(
                        "groups",
                        "id1 VARCHAR, id2 VARCHAR, id3 VARCHAR, id4 INT, id5 INT, id6 INT, v1 INT, v2 INT, v3 DOUBLE"),
                true,
                true,
                questions);
    }

    private static TableQueries joins() {
        String sums = "SELECT sum(v1) AS v1, sum(v2) AS v2 FROM facts ";
        Map<String, String> questions = new LinkedHashMap<>();
        questions.put("q1", sums + "JOIN small USING (id1)");
        questions.put("q2", sums + "JOIN medium USING (id2)");
        questions.put("q3", sums + "LEFT JOIN medium USING (id2)");
        questions.put("q4", sums + "JOIN medium USING (id5)");
        questions.put("q5", sums + "JOIN big USING (id3)");
        String keys = "id1 INT, id2 INT, id3 INT, id4 VARCHAR, id5 VARCHAR, id6 VARCHAR, ";
        return new TableQueries(
                Map.of(
                        "facts",
                        keys + "v1 DOUBLE",
                        "small",
                        "id1 INT, id4 VARCHAR, v2 DOUBLE",
                        "medium",
                        "id1 INT, id2 INT, id4 VARCHAR, id5 VARCHAR, v2 DOUBLE",
                        "big",
                        keys + "v2 DOUBLE"),
                true,
                false,
                questions);
    }

    private static TableQueries stations() {
        return new TableQueries(
                Map.of("stations", "station VARCHAR, temperature DOUBLE"),
                false,
                false,
                Map.of(
                        "all",
                        "SELECT station, min(temperature) AS least, avg(temperature) AS mean, max(temperature) AS most"
                                + " FROM stations GROUP BY station"));
    }
}
