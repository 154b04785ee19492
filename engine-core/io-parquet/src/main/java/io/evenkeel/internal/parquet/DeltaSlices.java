package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.Slices;
import java.util.Arrays;
import org.apache.parquet.io.ParquetDecodingException;
import org.jspecify.annotations.Nullable;

/**
 * Decodes DELTA_LENGTH_BYTE_ARRAY, which stores all lengths before the values, and DELTA_BYTE_ARRAY, which first stores
 * the length of the prefix that each value shares with the previous one. The last value of a page is retained, because
 * early writers let the next page refer to it (PARQUET-246). Confined to one thread.
 */
final class DeltaSlices {

    private final PlainPages ofShared = new PlainPages();
    private final PlainPages ofLengths = new PlainPages();
    private @Nullable PageBytes shared;
    private PageBytes lengths = PageBytes.empty();

    private byte[] whole = new byte[Slices.SLACK];
    private int lastStart;
    private int lastLength;

    /** Reads the lengths at the start of a page with the given number of rows. */
    void begin(PageBytes page, boolean sharesBytes, int rows) {
        shared = sharesBytes ? ofShared.ofDifferences(page, Integer.BYTES, rows) : null;
        lengths = ofLengths.ofDifferences(page, Integer.BYTES, rows);
    }

    void slice(PageBytes page, Slices into, int count) {
        into.pointInto(page.array());
        for (int i = 0; i < count; i++) {
            int length = lengths.readInt(Integer.BYTES);
            into.starts()[i] = page.take(length);
            into.lengths()[i] = length;
        }
        if (shared != null) {
            complete(shared, into, count);
        }
    }

    private void complete(PageBytes beginnings, Slices slices, int count) {
        int end = 0;
        for (int i = 0; i < count; i++) {
            int same = beginnings.readInt(Integer.BYTES);
            int own = slices.lengths()[i];
            if (same < 0 || same > lastLength) {
                throw new ParquetDecodingException("a value has a prefix that is longer than the previous value");
            }
            long needed = (long) end + same + own + Slices.SLACK;
            if (needed > whole.length) {
                whole = Arrays.copyOf(whole, Math.toIntExact(needed + needed / 2));
            }
            System.arraycopy(whole, lastStart, whole, end, same);
            System.arraycopy(slices.bytes(), slices.starts()[i], whole, end + same, own);
            lastStart = end;
            lastLength = same + own;
            slices.starts()[i] = lastStart;
            slices.lengths()[i] = lastLength;
            end += lastLength;
        }
        slices.pointInto(whole);
    }
}
