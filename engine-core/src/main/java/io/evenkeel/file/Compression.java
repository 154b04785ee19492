package io.evenkeel.file;

import java.util.Locale;

/** A compression codec and its file name suffix. A compressed file may consist of several concatenated streams. */
public enum Compression {
    NONE(""),
    GZIP(".gz"),
    BZIP2(".bz2"),
    ZSTD(".zst"),
    LZ4(".lz4");

    private final String suffix;

    Compression(String suffix) {
        this.suffix = suffix;
    }

    /** Returns the file name suffix, which is empty for {@link #NONE}. */
    public String suffix() {
        return suffix;
    }

    /** Returns the codec that the suffix of a file name indicates. */
    public static Compression ofName(String fileName) {
        String lower = fileName.toLowerCase(Locale.ROOT);
        for (Compression compression : values()) {
            if (compression != NONE && lower.endsWith(compression.suffix)) {
                return compression;
            }
        }
        return NONE;
    }
}
