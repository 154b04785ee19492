package io.evenkeel.internal.plan.adapt;

import io.evenkeel.internal.shuffle.MapSizes;
import io.evenkeel.internal.shuffle.sketch.KeySketch;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The size of a complete shuffle. Exact unless map outputs were recomputed: lost ones are subtracted by their
 * compressed sizes. Immutable by convention: the arrays are never modified.
 *
 * @param maps how many maps wrote it
 * @param bytes bytes on disk per reducer
 * @param records records per reducer
 * @param keys the most frequent keys; of no records if keys were not sketched
 * @param mapRanges the limit on splitting if a part must be a range of whole map outputs; null if it can begin at any
 *     row
 * @param sizesByMap returns what the maps wrote for a reducer, to be called only while planning; null if the rules
 *     cannot choose the     rows of a part
 */
@SuppressWarnings("ArrayRecordComponent") // copied by the caller once, read by all rules
public record ShuffleVolume(
        int maps,
        long[] bytes,
        long[] records,
        KeySketch keys,
        @Nullable MapRanges mapRanges,
        @Nullable IntFunction<MapSizes> sizesByMap) {

    /** Describes a shuffle that can be split at any row. */
    public ShuffleVolume(int maps, long[] bytes, long[] records, KeySketch keys) {
        this(maps, bytes, records, keys, null, null);
    }

    /** Describes a shuffle whose parts are ranges of map outputs. */
    public ShuffleVolume(int maps, long[] bytes, long[] records, KeySketch keys, @Nullable MapRanges mapRanges) {
        this(maps, bytes, records, keys, mapRanges, null);
    }

    /** Limits the splitting of a shuffle whose parts are ranges of map outputs. */
    @FunctionalInterface
    public interface MapRanges {

        /** Returns the number of parts of the reducers in {@code [first, end)} beyond which the largest does not shrink. */
        int maxParts(int first, int end);
    }

    /** Returns into how many parts the reducers in {@code [first, end)} can usefully be split. */
    public long maxParts(int first, int end) {
        return mapRanges == null ? Arrays.stream(records, first, end).sum() : mapRanges.maxParts(first, end);
    }

    public long totalBytes() {
        return Arrays.stream(bytes).sum();
    }

    public long totalRecords() {
        return Arrays.stream(records).sum();
    }
}
