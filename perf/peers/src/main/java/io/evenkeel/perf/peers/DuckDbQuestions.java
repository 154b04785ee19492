package io.evenkeel.perf.peers;

import io.evenkeel.perf.workload.Answers;
import io.evenkeel.perf.workload.Digest;
import io.evenkeel.perf.workload.RunMeter;
import io.evenkeel.perf.workload.RunRequest;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table queries on DuckDB: each result is stored as a table and then verified. Stateless. */
final class DuckDbQuestions {

    private DuckDbQuestions() {}

    static Digest answer(Statement statement, RunRequest request, RunMeter meter) throws Exception {
        TableQueries queries = TableQueries.of(request);
        if (queries.kept()) {
            meter.part("load", () -> open(statement, request, queries));
        } else {
            open(statement, request, queries);
        }
        Answers answers = new Answers(meter);
        for (Map.Entry<String, String> question : queries.questions().entrySet()) {
            answers.ask(
                    question.getKey(),
                    () -> statement.execute("CREATE TEMP TABLE answer AS " + question.getValue()),
                    answer -> digest(statement));
            statement.execute("DROP TABLE answer");
        }
        return answers.digest();
    }

    private static boolean open(Statement statement, RunRequest request, TableQueries queries) throws SQLException {
        String kind = queries.kept() ? "TABLE" : "VIEW";
        for (Map.Entry<String, String> table : queries.tables().entrySet()) {
            statement.execute("CREATE TEMP " + kind + " " + table.getKey() + " AS SELECT * FROM "
                    + files(request, table.getKey(), table.getValue()));
        }
        return true;
    }

    private static String files(RunRequest request, String table, String columns) {
        Path path = request.table(table);
        if (request.variant().equals("parquet")) {
            return "read_parquet('" + path + "/*.parquet')";
        }
        String types = Stream.of(columns.split(", "))
                .map(column -> "'" + column.replace(" ", "': '") + "'")
                .collect(Collectors.joining(", "));
        return "read_csv('" + path + "', header = " + TableQueries.hasHeader(request) + ", delim = '"
                + TableQueries.separator(request) + "', columns = {" + types + "})";
    }

    private static Digest digest(Statement statement) throws SQLException {
        long rows = 0;
        long hash = 0;
        try (ResultSet answer = statement.executeQuery("SELECT * FROM answer")) {
            Object[] values = new Object[answer.getMetaData().getColumnCount()];
            while (answer.next()) {
                for (int column = 0; column < values.length; column++) {
                    values[column] = answer.getObject(column + 1);
                }
                rows++;
                hash += Digest.hashOf(values);
            }
        }
        return new Digest(rows, hash);
    }
}
