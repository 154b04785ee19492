package io.evenkeel.perf.everyday;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.record.Row;
import java.nio.file.Path;

/** The input tables of a job, in the directories below {@code tables}. Immutable. */
record Inputs(EngineSession session, Path tables) {

    <R> Dataset<R> read(Table table, Class<R> type) {
        return table.format().read(session, type, directory(table));
    }

    /** Reads a Parquet table without a class. */
    Dataset<Row> rows(Table table) {
        return ParquetFiles.read(session, directory(table)).records();
    }

    Dataset<String> lines(Table table) {
        return session.textFile(directory(table));
    }

    private String directory(Table table) {
        return tables.resolve(table.tableName()).toString();
    }
}
