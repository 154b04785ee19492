package io.evenkeel.parquet;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.config.SparkResultSettings;
import io.evenkeel.internal.config.SparkResultSettings.Use;

/**
 * Reads Parquet files into datasets, and writes datasets of records as Parquet files. Stateless.
 *
 * <pre>{@code
 * record Sale(String shop, long cents, @Nullable LocalDate day) {}
 *
 * Dataset<Sale> sales = ParquetFiles.read(session, "sales.parquet").records(Sale.class);
 * ParquetFiles.write(sales.filter(sale -> sale.cents() > 0), "out").saveRecords(Sale.class);
 * }</pre>
 */
public final class ParquetFiles {

    private ParquetFiles() {}

    /**
     * Returns a reader for Parquet files. The path is a file, a directory, a glob, or a comma-separated list of these.
     */
    public static ParquetInput read(EngineSession session, String path) {
        SparkResultSettings.check(session.configuration(), Use.READ_FILES);
        return new ParquetInput(session, path);
    }

    /** Returns a writer that saves the rows to a directory as Parquet files, one per partition. */
    public static <R> ParquetOutput<R> write(Dataset<R> rows, String directory) {
        return new ParquetOutput<>(rows, directory);
    }
}
