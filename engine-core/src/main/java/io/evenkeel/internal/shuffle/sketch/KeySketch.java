package io.evenkeel.internal.shuffle.sketch;

import io.evenkeel.internal.codec.CodecRegistry;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The frequent keys of a set of records, with guaranteed bounds. A key without an entry has at most
 * {@code untrackedRecords} records and {@code untrackedBytes} bytes. Immutable.
 *
 * @param records the number of records sketched
 * @param bytes their encoded, uncompressed size
 * @param entries in descending order of record count
 */
public record KeySketch(long records, long bytes, long untrackedRecords, long untrackedBytes, List<KeyEntry> entries)
        implements Serializable {

    private static final Comparator<KeyEntry> MOST_FIRST = (one, other) -> {
        int order = Long.compare(other.recordsAtLeast(), one.recordsAtLeast());
        order = order != 0 ? order : Long.compare(other.bytesAtLeast(), one.bytesAtLeast());
        return order != 0 ? order : Long.compare(one.hash(), other.hash());
    };

    private static final KeySketch NONE = new KeySketch(0, 0, 0, 0, List.of());

    /** Sorts and copies the entries. */
    public KeySketch {
        entries = entries.isEmpty()
                ? List.of()
                : entries.stream().sorted(MOST_FIRST).toList();
    }

    /** Returns the empty sketch. */
    public static KeySketch none() {
        return NONE;
    }

    /**
     * Returns, by hash, the string forms of the keys that have at least this share of the records. Formatting them
     * calls user code.
     */
    public Map<Long, String> names(double share, CodecRegistry codecs) {
        Map<Long, String> names = new HashMap<>();
        for (KeyEntry entry : entries) {
            KeySample sample = entry.sample();
            if (sample != null && entry.recordsAtLeast() >= share * records) {
                names.put(entry.hash(), sample.text(codecs));
            }
        }
        return names;
    }

    /**
     * Returns the combination of several sketches. Its bounds are sums, so they do not depend on the order. The cost is
     * proportional to the total number of entries.
     */
    public static KeySketch merge(Collection<KeySketch> sketches) {
        Map<Long, Sum> sums = new HashMap<>();
        long records = 0;
        long bytes = 0;
        long untrackedRecords = 0;
        long untrackedBytes = 0;
        for (KeySketch sketch : sketches) {
            records += sketch.records;
            bytes += sketch.bytes;
            untrackedRecords += sketch.untrackedRecords;
            untrackedBytes += sketch.untrackedBytes;
            for (KeyEntry entry : sketch.entries) {
                sums.computeIfAbsent(entry.hash(), hash -> new Sum()).add(entry, sketch);
            }
        }
        List<KeyEntry> merged = new ArrayList<>(sums.size());
        for (Map.Entry<Long, Sum> sum : sums.entrySet()) {
            merged.add(sum.getValue().entry(sum.getKey(), untrackedRecords, untrackedBytes));
        }
        return new KeySketch(records, bytes, untrackedRecords, untrackedBytes, merged);
    }

    /** Returns a sketch with only the most frequent keys. The bounds for untracked keys grow to cover the dropped ones. */
    public KeySketch truncated(int maxEntries) {
        int retained = Math.min(maxEntries, entries.size());
        long maxRecords = untrackedRecords;
        long maxBytes = untrackedBytes;
        for (KeyEntry dropped : entries.subList(retained, entries.size())) {
            maxRecords = Math.max(maxRecords, dropped.recordsAtMost());
            maxBytes = Math.max(maxBytes, dropped.bytesAtMost());
        }
        return new KeySketch(records, bytes, maxRecords, maxBytes, entries.subList(0, retained));
    }

    /** One key's bounds, summed over sketches. The upper bounds exclude each sketch's untracked allowance. */
    private static final class Sum {

        private long recordsAtLeast;
        private long recordsAboveUntracked;
        private long bytesAtLeast;
        private long bytesAboveUntracked;
        private @Nullable KeySample sample;

        void add(KeyEntry entry, KeySketch sketch) {
            recordsAtLeast += entry.recordsAtLeast();
            recordsAboveUntracked += entry.recordsAtMost() - sketch.untrackedRecords;
            bytesAtLeast += entry.bytesAtLeast();
            bytesAboveUntracked += entry.bytesAtMost() - sketch.untrackedBytes;
            KeySample other = entry.sample();
            if (other != null && (sample == null || KeySample.ORDER.compare(other, sample) < 0)) {
                sample = other;
            }
        }

        KeyEntry entry(long hash, long untrackedRecords, long untrackedBytes) {
            return new KeyEntry(
                    hash,
                    recordsAtLeast,
                    recordsAboveUntracked + untrackedRecords,
                    bytesAtLeast,
                    bytesAboveUntracked + untrackedBytes,
                    sample);
        }
    }
}
