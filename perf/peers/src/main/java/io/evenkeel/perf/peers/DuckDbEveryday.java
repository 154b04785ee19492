package io.evenkeel.perf.peers;

import io.evenkeel.perf.everyday.Job;
import io.evenkeel.perf.everyday.Table;
import io.evenkeel.perf.workload.EverydayWorkload;
import io.evenkeel.perf.workload.RunRequest;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** Runs an everyday job on DuckDB. Stateless. */
final class DuckDbEveryday {
    /** The functions of Spark's SQL that the queries use. */
    private static final String MACROS = """
        CREATE MACRO unix_micros(t) AS epoch_us(t);
        CREATE MACRO timestamp_micros(n) AS make_timestamptz(n);
        CREATE MACRO to_date(t) AS CAST(make_timestamp(epoch_us(t)) AS DATE);
        CREATE MACRO parse_hit(line) AS
          regexp_extract(line, '^\\S+ - - \\[[^]]+] "\\w+ (\\S+) [^"]+" (\\d+) (\\d+)$', ['path', 'status', 'bytes']);
        """;

    private DuckDbEveryday() {}

    /** Writes the result of the job to {@link EverydayWorkload#output}. */
    static void run(Statement statement, RunRequest request) throws SQLException {
        Job<?> job = Job.named(request.variant());
        statement.execute("SET TimeZone = 'UTC'");
        statement.execute(MACROS);
        for (Table table : job.tables()) {
            String files = EverydayWorkload.input(request).resolve(table.tableName()) + "/part-*";
            statement.execute("CREATE VIEW " + table.tableName() + " AS SELECT " + scan(table, files));
        }
        Optional<String> kept = EverydayQueries.kept(request.variant());
        if (kept.isPresent()) {
            statement.execute("CREATE TEMP TABLE kept AS " + kept.get());
        }
        String layout = job.partitionColumns().isEmpty()
                ? "PER_THREAD_OUTPUT"
                : "PARTITION_BY (" + String.join(", ", job.partitionColumns()) + ")";
        statement.execute("COPY (" + EverydayQueries.of(request.variant()).replace("explode(", "unnest(") + ") TO '"
                + EverydayWorkload.output(request) + "' (FORMAT " + job.format() + ", " + layout + ")");
    }

    private static String scan(Table table, String files) {
        String scan = switch (table.format()) {
            case PARQUET -> "read_parquet('FILES')";
            case JSON -> """
                read_json('FILES', format = 'newline_delimited', columns = {id: 'BIGINT', time: 'TIMESTAMP',
                  buyer: 'STRUCT(name VARCHAR, country VARCHAR)', coupon: 'VARCHAR',
                  items: 'STRUCT(sku VARCHAR, quantity INT, price DECIMAL(12, 2))[]'})
                """;
            case CSV -> """
                read_csv('FILES', header = true, auto_detect = false, columns = {id: 'VARCHAR', time: 'TIMESTAMP',
                  payer: 'VARCHAR', currency: 'VARCHAR', amount: 'DECIMAL(12, 2)', note: 'VARCHAR'})
                """;
            case TEXT -> """
                read_csv('FILES', header = false, auto_detect = false, columns = {value: 'VARCHAR'}, delim = '\t',
                  quote = '', escape = '')
                """;
        };
        // DuckDB parses and casts timestamps with a time zone much more slowly.
        boolean hasTimeAsText = table == Table.ORDERS || table == Table.PAYMENTS;
        return (hasTimeAsText ? "* REPLACE (make_timestamptz(epoch_us(time)) AS time)" : "*") + " FROM "
                + scan.replace("FILES", files);
    }
}
