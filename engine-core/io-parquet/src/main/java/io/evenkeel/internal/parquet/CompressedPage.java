package io.evenkeel.internal.parquet;

import java.nio.ByteBuffer;
import org.apache.parquet.column.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/**
 * A page that is ready to be written.
 *
 * @param bytes the compressed page, in an accessible array
 * @param length its length before compression
 * @param values the number of its values and nulls, or of dictionary entries
 * @param rows the number of rows that start in it
 * @param statistics null for a dictionary page
 * @param usesDictionary whether it is a dictionary or refers to one, rather than being in plain encoding
 */
record CompressedPage(
        ByteBuffer bytes,
        int length,
        int values,
        int rows,
        @Nullable Statistics<?> statistics,
        boolean usesDictionary) {

    /** The values of {@code PageType} in parquet.thrift. */
    static final int DATA_PAGE = 0;

    static final int DICTIONARY_PAGE = 2;

    /** The values of {@code Encoding}. Format version 1 has one name for a dictionary and for the ids in it. */
    static final int PLAIN = 0;

    static final int PLAIN_DICTIONARY = 2;
    static final int RLE = 3;

    static CompressedPage dictionary(ByteBuffer bytes, int length, int entries) {
        return new CompressedPage(bytes, length, entries, 0, null, true);
    }

    boolean isDictionary() {
        return statistics == null;
    }

    int encoding() {
        return usesDictionary ? PLAIN_DICTIONARY : PLAIN;
    }

    /** Writes the fields of its {@code PageHeader}. */
    void writeHeader(ThriftWriter out, int checksum) {
        out.i32(1, isDictionary() ? DICTIONARY_PAGE : DATA_PAGE);
        out.i32(2, length);
        out.i32(3, bytes.remaining());
        out.i32(4, checksum);
        out.struct(isDictionary() ? 7 : 5, () -> {
            out.i32(1, values);
            out.i32(2, encoding());
            if (!isDictionary()) {
                out.i32(3, RLE); // of the definition levels
                out.i32(4, RLE); // of the repetition levels
            }
        });
    }
}
