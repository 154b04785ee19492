package io.evenkeel.internal.shuffle.sketch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records and bytes of frequent keys (heavy hitters) in bounded space. Confined to one thread.
 *
 * <p>Keys compete for counters as in the voting algorithms of Boyer and Moore (1981) and of Misra and Gries (1982). A
 * set has four counters, each with a key and its <i>lives</i>. A record of that key adds its weight to the lives. A
 * record of a key without a counter subtracts its weight from one counter, chosen in turn, and takes the counter over
 * if too few lives remain. A key therefore keeps its counter while it has more than a quarter of the weight that finds
 * no counter in its set, about 1/(4k) of the total. The weight reflects both the record and its bytes. A record costs
 * one set lookup, with no sweeps or key comparisons.
 *
 * <p>The reported bounds do not depend on the lives. A counter counts from the time its key took it over, and each set
 * tracks its total. The part of the total that no counter has counted limits the undercount of any key in the set:
 *
 * <pre>  counted  ≤  truth  ≤  counted + what the set's counters did not count</pre>
 *
 * <p>These bounds hold for any input. Their width depends on how evenly the low bits of the hash spread the keys: with
 * k sets, the uncounted part of a set is about 1/k of the records of all infrequent keys.
 *
 * <p>They also hold if a record does not compete at all. A frequent key makes its set stand out, so {@link #select}
 * lets only the records of such sets compete. On uniform data a record then costs one addition.
 *
 * <p>While no set stands out, {@link #skips} avoids even that. The skipped records may belong to any key, so they raise
 * every upper bound, up to a limit that the caller of {@link #finish(long)} knows. Lower bounds come from the counters
 * alone.
 */
public final class KeySketcher {

    private static final int WAYS = 4;

    /** A set is four hashes, four counters, four lives, and padding: 128 bytes. */
    private static final int SET_BITS = 4;

    private static final int COUNTERS = WAYS;
    private static final int LIVES = 2 * WAYS;

    /**
     * A counter holds two numbers, so that one addition counts both.
     *
     * <pre>  63          36 35                       0
     *  |   records    |          bytes           |</pre>
     */
    private static final int RECORD_BITS = 28;

    private static final int BYTE_BITS = 64 - RECORD_BITS;
    private static final long BYTES = (1L << BYTE_BITS) - 1;
    private static final long ONE_RECORD = 1L << BYTE_BITS;

    /** Flag in the lives of a counter: its current key has been sampled. */
    private static final long SAMPLED = Long.MIN_VALUE;

    /** A key with a record of at least this size is sampled at once; other keys on their second occurrence. */
    private static final int LARGE_BYTES = 1 << 14;

    /**
     * A key is also sampled at once if its record is as large as this many average records, such as a large state that
     * occurs once per map.
     */
    private static final int LARGE_WEIGHT = 64;

    /** The average record size is recomputed at this interval of records; a power of two. */
    private static final int SIZED_EVERY = 64;

    /** All records compete until there are this many per set, and in batches below the next constant per set. */
    private static final int FIRST_RECORDS_PER_SET = 16;

    private static final int MIN_BATCH_PER_SET = 2;

    /**
     * A set stands out if it exceeds the others by a quarter of 1/k of the total, and by this many standard deviations.
     * The batch that completes the first records needs only the former, since a short task has no later batch in which
     * to catch up.
     */
    private static final double DEVIATIONS = 3.5;

    /** With this many records per set, a key that is frequent enough to be reported has usually stood out. */
    private static final int SKIPS_AFTER_RECORDS_PER_SET = 64;

    /** A quarter of the count that a barely reportable key has among the first records. */
    private static final int MAX_RARE_RECORDS = FIRST_RECORDS_PER_SET / 8;

    private static final int RARE_KEY_BUCKETS = 1 << 12;

    private final int k;
    private final int sampledFromBytes;

    /** The sets in which records have competed, which are few on uniform data. The first entry is unused. */
    private long[] sets;

    /** The offset of each set in {@link #sets}, or 0. */
    private final int[] bases;

    private int usedSets = 1;

    /** The total of each set, in the format of a counter. */
    private final long[] totals;

    /** 1 for each set whose records compete, otherwise 0. */
    private final byte[] standsOut;

    private final int mask;

    /** Four for each entry of {@link #sets}. */
    private @Nullable KeySample[] samples;

    private final SkippedRecords skipped;
    private int last;

    /** Excludes skipped records, as does {@link #bytes}. */
    private long records;

    private long bytes;

    /** Whether no record of the last counted batch had to compete. */
    private boolean isUniform;

    private long competitors;

    /** An average record has about {@code 1 << byteShift} bytes. */
    private int byteShift = 6;

    /** @param k the resolution, at least 1: keys with much less than 1/k of the records and bytes are not reported */
    public KeySketcher(int k) {
        this(k, LARGE_BYTES);
    }

    private KeySketcher(int k, int sampledFromBytes) {
        this.k = k;
        this.sampledFromBytes = sampledFromBytes;
        int count = k <= 4 ? 4 : Integer.highestOneBit(k - 1) << 1;
        this.sets = new long[(1 + count / 4) << SET_BITS];
        this.bases = new int[count];
        this.totals = new long[count];
        this.standsOut = new byte[count];
        this.mask = count - 1;
        this.samples = new KeySample[(1 + count / 4) * WAYS];
        this.skipped = new SkippedRecords(k, count);
    }

    /** Returns a sketcher that samples every key at once, for small inputs in which each key must be named. */
    public static KeySketcher naming(int k) {
        return new KeySketcher(k, 0);
    }

    /**
     * Counts a record.
     *
     * @return whether the caller should pass the key to {@link #sample}
     */
    public boolean add(long hash, int recordBytes) {
        records++;
        bytes += recordBytes;
        totals[setOf(hash, mask)] += ONE_RECORD + recordBytes;
        return compete(hash, recordBytes);
    }

    /**
     * Counts a batch of records for their sets. Stores the positions of those that the caller must pass to {@link #compete}, and
     * returns their number.
     *
     * @param partitions negative for a record that does not count
     */
    public int select(long[] hashes, int[] recordBytes, int[] partitions, int size, int[] selected) {
        long earlier = records;
        addToTotals(hashes, recordBytes, partitions, size);
        int candidates = selectCounted(hashes, size, earlier, selected);
        int count = 0;
        for (int next = 0; next < candidates; next++) {
            selected[count] = selected[next];
            count += partitions[selected[next]] >= 0 ? 1 : 0;
        }
        return count;
    }

    /** Does the same, faster, for records that all count and all have the same size. */
    public int select(long[] hashes, int recordBytes, int size, int[] selected) {
        long earlier = records;
        addToTotals(hashes, ONE_RECORD + recordBytes, size);
        records += size;
        bytes += (long) size * recordBytes;
        int count = selectCounted(hashes, size, earlier, selected);
        return earlier == 0 && count < size ? withoutRareKeys(hashes, selected, count) : count;
    }

    /**
     * Drops selected records whose keys are proven rare in their batch, and returns how many remain. In a first batch many
     * sets stand out by chance, and counting their records by more bits of the hash costs far less than letting them compete.
     */
    private static int withoutRareKeys(long[] hashes, int[] selected, int count) {
        byte[] seen = new byte[RARE_KEY_BUCKETS];
        for (int next = 0; next < count; next++) {
            int bucket = bucketOf(hashes[selected[next]]);
            seen[bucket] = (byte) Math.min(seen[bucket] + 1, MAX_RARE_RECORDS + 1);
        }
        int kept = 0;
        for (int next = 0; next < count; next++) {
            int bucket = bucketOf(hashes[selected[next]]);
            selected[kept] = selected[next];
            kept += seen[bucket] > MAX_RARE_RECORDS ? 1 : 0;
        }
        return kept;
    }

    private static int bucketOf(long hash) {
        return (int) (hash >>> Short.SIZE) & (RARE_KEY_BUCKETS - 1);
    }

    /**
     * Takes a batch of records of one size without counting their keys, if neither the earlier records nor a sample of these
     * show a frequent key. If it returns false, the caller must {@link #select} from the batch.
     */
    public boolean skips(long[] hashes, int recordBytes, int size) {
        return maySkip(size) && skipped.tryAdd(hashes, false, recordBytes, size);
    }

    /** Works like {@link #skips}, given only the hashes of the {@link #nextSample}. */
    public boolean skipsBySample(long[] hashes, int recordBytes, int size) {
        return maySkip(size) && skipped.tryAdd(hashes, true, recordBytes, size);
    }

    /** Stores the positions of the only hashes that the next {@link #skips} reads, and returns their number. */
    public int nextSample(int size, int[] positions) {
        return maySkip(size) ? skipped.nextSample(size, positions) : 0;
    }

    private boolean maySkip(int size) {
        return isUniform
                && records >= (long) SKIPS_AFTER_RECORDS_PER_SET * totals.length
                && size >= MIN_BATCH_PER_SET * totals.length;
    }

    private void addToTotals(long[] hashes, long one, int size) {
        long[] ofSets = totals;
        int lastSet = ofSets.length - 1;
        for (int row = 0; row < size; row++) {
            ofSets[setOf(hashes[row], lastSet)] += one;
        }
    }

    private void addToTotals(long[] hashes, int[] recordBytes, int[] partitions, int size) {
        long[] ofSets = totals;
        int lastSet = ofSets.length - 1;
        long sum = 0;
        for (int row = 0; row < size; row++) {
            if (partitions[row] >= 0) {
                long one = ONE_RECORD + recordBytes[row];
                ofSets[setOf(hashes[row], lastSet)] += one;
                sum += one;
            }
        }
        records += sum >>> BYTE_BITS;
        bytes += sum & BYTES;
    }

    /** Uses the low bits, which are independent of a key's reducer and of its slot in a hash table. */
    static int setOf(long hash, int lastSet) {
        return (int) hash & lastSet;
    }

    /** Selects from a batch that is in the totals, and that came after {@code earlier} records. */
    private int selectCounted(long[] hashes, int size, long earlier, int[] selected) {
        long first = (long) FIRST_RECORDS_PER_SET * totals.length;
        if (records < first || size < MIN_BATCH_PER_SET * totals.length) {
            Arrays.fill(standsOut, (byte) 1);
            isUniform = false;
        } else {
            isUniform = !markSets(earlier < first ? 0 : DEVIATIONS);
        }
        if (isUniform) {
            return 0;
        }
        byte[] marks = standsOut;
        int lastSet = marks.length - 1;
        int count = 0;
        for (int row = 0; row < size; row++) {
            selected[count] = row;
            count += marks[setOf(hashes[row], lastSet)];
        }
        return count;
    }

    /** Marks the sets that stand out by records or by bytes, and returns whether there are any. */
    private boolean markSets(double deviations) {
        if (!anyExceeds(
                limit((double) records / totals.length, records, deviations),
                limit((double) bytes / totals.length, bytes, deviations))) {
            return false;
        }
        long maxRecords = usualLimit(records, BYTE_BITS, -1, deviations);
        long maxBytes = usualLimit(bytes, 0, BYTES, deviations);
        for (int set = 0; set < totals.length; set++) {
            standsOut[set] =
                    (byte) (totals[set] >>> BYTE_BITS > maxRecords || (totals[set] & BYTES) > maxBytes ? 1 : 0);
        }
        return true;
    }

    private boolean anyExceeds(long maxRecords, long maxBytes) {
        long margins = 0;
        for (long total : totals) {
            margins |= (maxRecords - (total >>> BYTE_BITS)) | (maxBytes - (total & BYTES));
        }
        return margins < 0;
    }

    /** Returns the limit for one half of the totals. The usual set is the mean of those that do not stand out from the mean of all. */
    private long usualLimit(long all, int shift, long bits, double deviations) {
        long first = limit((double) all / totals.length, all, deviations);
        long sum = 0;
        int usual = 0;
        for (long total : totals) {
            long amount = total >>> shift & bits;
            sum += amount <= first ? amount : 0;
            usual += amount <= first ? 1 : 0;
        }
        return limit((double) sum / Math.max(1, usual), all, deviations);
    }

    private long limit(double mean, long all, double deviations) {
        double perRecord = (double) all / Math.max(1, records);
        return (long) (mean + Math.max(all / 4.0 / k, deviations * Math.sqrt(mean * perRecord)));
    }

    /**
     * Lets a record that {@link #select} has counted compete for a counter.
     *
     * @return whether the caller should pass the key to {@link #sample}
     */
    public boolean compete(long hash, int recordBytes) {
        competitors++;
        int set = setOf(hash, mask);
        int base = bases[set] != 0 ? bases[set] : addSet(set);
        long[] counters = sets;
        long one = ONE_RECORD + recordBytes;
        int way;
        if (counters[base] == hash) {
            way = 0;
        } else if (counters[base + 1] == hash) {
            way = 1;
        } else if (counters[base + 2] == hash) {
            way = 2;
        } else if (counters[base + 3] == hash) {
            way = 3;
        } else {
            return contend(base, hash, recordBytes);
        }
        counters[base + COUNTERS + way] += one;
        long lives = counters[base + LIVES + way];
        counters[base + LIVES + way] = lives + weight(recordBytes);
        last = (base >> SET_BITS) * WAYS + way;
        return lives >= 0;
    }

    private int addSet(int set) {
        if (usedSets << SET_BITS == sets.length) {
            sets = Arrays.copyOf(sets, (1 + totals.length) << SET_BITS);
            samples = Arrays.copyOf(samples, (1 + totals.length) * WAYS);
        }
        bases[set] = usedSets++ << SET_BITS;
        return bases[set];
    }

    private boolean contend(int base, long hash, int recordBytes) {
        long[] counters = sets;
        int way = (int) competitors & (WAYS - 1);
        long weight = weight(recordBytes);
        long lives = counters[base + LIVES + way];
        // branch-free, since the outcome is unpredictable on uniform data: all ones if the counter is taken over
        long taken = ((lives & ~SAMPLED) - weight) >> (Long.SIZE - 1);
        long one = ONE_RECORD + recordBytes;
        counters[base + way] ^= (counters[base + way] ^ hash) & taken;
        counters[base + COUNTERS + way] ^= (counters[base + COUNTERS + way] ^ one) & taken;
        counters[base + LIVES + way] = (weight & taken) | ((lives - weight) & ~taken);
        if ((competitors & (SIZED_EVERY - 1)) == 0) {
            byteShift = 63 - Long.numberOfLeadingZeros(bytes / records | 1);
        }
        last = (base >> SET_BITS) * WAYS + way;
        return (recordBytes >= sampledFromBytes || weight > LARGE_WEIGHT) && taken != 0;
    }

    /** Returns the weight of a record in lives: one, plus its size in average records. */
    private long weight(int recordBytes) {
        return 1L + (recordBytes >>> byteShift);
    }

    /** Stores the key of the record that was added last. */
    public void sample(KeySample sample) {
        samples[last] = sample;
        sets[((last / WAYS) << SET_BITS) + LIVES + (last % WAYS)] |= SAMPLED;
    }

    /**
     * Returns the keys whose count exceeds half of 1/k of the records or bytes. Does not change this sketcher. If the
     * records or bytes exceed the range of a counter, the result has only the totals.
     */
    public KeySketch finish() {
        return finish(Long.MAX_VALUE);
    }

    /** Does the same with narrower upper bounds, given a proven limit on the skipped records that one key has. */
    public KeySketch finish(long maxSkippedOfKey) {
        long allRecords = records + skipped.records();
        long allBytes = bytes + skipped.bytes();
        if (records >= 1L << RECORD_BITS || bytes > BYTES) {
            return new KeySketch(allRecords, allBytes, allRecords, allBytes, List.of());
        }
        long unseenRecords = Math.min(skipped.records(), maxSkippedOfKey);
        long unseenBytes = skipped.maxBytesOf(unseenRecords);
        long untrackedRecords = 0;
        long untrackedBytes = 0;
        long fewRecords = allRecords / k / 2;
        long fewBytes = allBytes / k / 2;
        List<KeyEntry> entries = new ArrayList<>();
        for (int set = 0; set <= mask; set++) {
            int base = bases[set];
            long missed = totals[set];
            for (int way = 0; way < WAYS && base != 0; way++) {
                missed -= sets[base + COUNTERS + way];
            }
            untrackedRecords = Math.max(untrackedRecords, missed >>> BYTE_BITS);
            untrackedBytes = Math.max(untrackedBytes, missed & BYTES);
            for (int way = 0; way < WAYS && missed != totals[set]; way++) {
                long least = sets[base + COUNTERS + way];
                long most = least + missed;
                if (least >>> BYTE_BITS > fewRecords || (least & BYTES) > fewBytes) {
                    KeySample sample = sets[base + LIVES + way] < 0 ? samples[(base >> SET_BITS) * WAYS + way] : null;
                    entries.add(new KeyEntry(
                            sets[base + way],
                            least >>> BYTE_BITS,
                            (most >>> BYTE_BITS) + unseenRecords,
                            least & BYTES,
                            (most & BYTES) + unseenBytes,
                            sample));
                } else {
                    untrackedRecords = Math.max(untrackedRecords, most >>> BYTE_BITS);
                    untrackedBytes = Math.max(untrackedBytes, most & BYTES);
                }
            }
        }
        return new KeySketch(
                allRecords, allBytes, untrackedRecords + unseenRecords, untrackedBytes + unseenBytes, entries);
    }
}
