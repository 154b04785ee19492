package io.evenkeel.perf.workload;

import io.evenkeel.dataset.CsvWriter;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.storage.FileTree;
import io.evenkeel.parquet.ParquetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The input tables of runs: one CSV file or a directory of Parquet files, depending on the variant. Stateless. */
final class TableFiles {

    private static final String PARQUET = "parquet";

    private TableFiles() {}

    /** Writes a table unless it exists. */
    static <R> void make(RunRequest request, String table, Class<R> type, Function<EngineSession, Dataset<R>> rows)
            throws IOException {
        make(request, table, type, rows, writer -> writer);
    }

    /** Writes a table unless it exists, applying {@code options} to the CSV writer. */
    static <R> void make(
            RunRequest request,
            String table,
            Class<R> type,
            Function<EngineSession, Dataset<R>> rows,
            UnaryOperator<CsvWriter<R>> options)
            throws IOException {
        Path target = request.table(table);
        if (Files.exists(target)) {
            return;
        }
        Path unfinished = request.directory().resolve("unfinished");
        try (EngineSession session = EngineSession.builder()
                .name("make " + target.getFileName())
                .master("local[2]")
                .config("evenkeel.local.dirs", request.directory().toString())
                .build()) {
            Dataset<R> made = rows.apply(session);
            if (request.variant().equals(PARQUET)) {
                ParquetFiles.write(made, unfinished.toString()).overwrite(true).saveRecords(type);
                Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            } else {
                options.apply(made.coalesce(1).writeCsv(unfinished.toString()))
                        .overwrite(true)
                        .saveRecords(type);
                Files.move(unfinished.resolve("part-00000.csv"), target, StandardCopyOption.ATOMIC_MOVE);
                FileTree.delete(unfinished);
            }
        }
    }

    static <R> Dataset<R> read(EngineSession session, RunRequest request, String table, Class<R> type) {
        String path = request.table(table).toString();
        return request.variant().equals(PARQUET)
                ? ParquetFiles.read(session, path).records(type)
                : session.csv(path).records(type);
    }
}
