package io.evenkeel.packing;

/**
 * The compression format of an input file. Applications need to specify it only for formats without magic bytes (raw
 * deflate, LZMA and Hadoop's block formats), and only if the file name does not indicate it either.
 */
public enum Packing {
    NONE("plain"),
    GZIP("gzip"),
    BZIP2("bzip2"),
    XZ("xz"),
    /** The legacy format that preceded xz. */
    LZMA("lzma"),
    ZSTD("zstd"),
    /** LZ4 frames, including legacy frames, Hadoop's block format and lz4-java's block format. */
    LZ4("lz4"),
    /** Snappy frames and Hadoop's block format. */
    SNAPPY("snappy"),
    /** Deflate, with or without a zlib header. */
    DEFLATE("deflate"),
    /** The format of the Unix {@code compress} program. */
    COMPRESS("compress");

    private final String title;

    Packing(String title) {
        this.title = title;
    }

    /** Returns the name of the format. */
    public String title() {
        return title;
    }
}
