package io.evenkeel.parquet;

/** The compression codec of Parquet pages. */
public enum ParquetCompression {
    NONE,
    SNAPPY,
    ZSTD,
    GZIP
}
