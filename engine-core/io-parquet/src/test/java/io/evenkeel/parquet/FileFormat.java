package io.evenkeel.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;

/** Writes and reads row classes in each file format, without options. */
enum FileFormat {
    CSV,
    JSON,
    PARQUET;

    <T> void write(Dataset<T> rows, Class<T> type, String directory, String... partitionColumns) {
        switch (this) {
            case CSV -> rows.writeCsv(directory).partitionBy(partitionColumns).saveRecords(type);
            case JSON -> rows.writeJson(directory).partitionBy(partitionColumns).saveRecords(type);
            case PARQUET ->
                ParquetFiles.write(rows, directory)
                        .partitionBy(partitionColumns)
                        .saveRecords(type);
        }
    }

    <T> Dataset<T> read(EngineSession session, Class<T> type, String directory) {
        return switch (this) {
            case CSV -> session.csv(directory).records(type);
            case JSON -> session.json(directory).records(type);
            case PARQUET -> ParquetFiles.read(session, directory).records(type);
        };
    }

    <T> Dataset<T> read(EngineSession session, Class<T> type, String directory, Condition where) {
        return switch (this) {
            case CSV -> session.csv(directory).where(where).records(type);
            case JSON -> session.json(directory).where(where).records(type);
            case PARQUET -> ParquetFiles.read(session, directory).where(where).records(type);
        };
    }
}
