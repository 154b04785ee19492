package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.EncodedLongs;
import io.evenkeel.internal.exec.aggregate.ByteAggregationMap;
import io.evenkeel.internal.exec.aggregate.CombineGauge;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.RecentKeys;
import io.evenkeel.internal.exec.aggregate.ShortKeys;
import io.evenkeel.internal.exec.exchange.KeyTracker;
import io.evenkeel.internal.exec.exchange.PartitionFunction;
import io.evenkeel.internal.shuffle.ShuffleRecords;
import io.evenkeel.internal.spill.SpillContext;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Combines longs of equal keys before they are written: keys as bytes, accumulators in place. Short keys, which wait for each
 * other, have a table of their own. When memory for both is used up they are emptied into the writer. When most keys turn out
 * to come once, only those that come again soon are combined from then on, and when there are too few of them, or combining
 * hardly reduces the rows, all are written as they come.
 *
 * <p>Takes records whose key has a canonical codec and whose value is a long; who feeds it asks {@link #takes} first.
 * Confined to the task's thread.
 */
final class LongCombiningOutput implements Closeable {

    /** A few keys make up at least this share of the rows where it pays to look out for them. */
    private static final double FEWEST_FOUND = 0.1;

    private static final int MOST_WAITING = 64;

    private final LongCombiner.Kind kind;
    private final PartitionFunction partitioner;
    private final RecordEncoder encoder;
    private final ShuffleRecords writer;
    private final KeyTracker keys;

    /** How much memory both tables may take. */
    private final long mapBytes;

    private final ShortKeys shortKeys;
    private final ByteAggregationMap longKeys;

    /**
     * Short keys that wait, one behind the other, where they end, and what is combined: bytes that were only just written would
     * be waited for if they were read as words at once.
     */
    private final ByteWriter waitingKeys = new ByteWriter((MOST_WAITING + 1) * ShortKeys.MOST_BYTES);

    private final int[] ends = new int[MOST_WAITING];
    private final long[] accumulators = new long[MOST_WAITING];
    private int waiting;

    private final CombineGauge gauge = new CombineGauge();
    private final ByteWriter encoded = new ByteWriter(256);
    private final ByteWriter combined = new ByteWriter(256);
    private final ByteReader shortKey = new ByteReader();

    /** All keys are combined. */
    private boolean combining = true;

    /** Keys that come again soon, while only those are combined. */
    private @Nullable RecentKeys recent;

    /** @param mapBytes how much memory combining may take: the rest is the writer's */
    LongCombiningOutput(
            LongCombiner.Kind kind,
            PartitionFunction partitioner,
            RecordEncoder encoder,
            ShuffleRecords writer,
            SpillContext spills,
            long mapBytes,
            KeyTracker keys) {
        this.kind = kind;
        this.partitioner = partitioner;
        this.encoder = encoder;
        this.writer = writer;
        this.mapBytes = mapBytes;
        this.shortKeys = new ShortKeys(kind, spills.memory());
        this.longKeys = ByteAggregationMap.emptiedByCaller(kind, spills.memory(), spills.settings(), mapBytes);
        this.keys = keys;
    }

    /** Whether it can take this record; adopts a codec for the key when it is the first. */
    boolean takes(@Nullable Object key, @Nullable Object value) throws IOException {
        if (kind != LongCombiner.Kind.COUNT && !(value instanceof Long)) {
            return false;
        }
        if (encoder.fits(key, 0L)) {
            return true;
        }
        if (!encoder.isFresh() || key == null) {
            return false;
        }
        writer.layout(encoder.adopt(key, 0L));
        return encoder.keyCodec().canonical();
    }

    /** Takes a record that it {@link #takes}. Small, so that key and value need not become objects where it is called. */
    void combine(@Nullable Object key, @Nullable Object value) throws Exception {
        long accumulator = kind.lift(value instanceof Long number ? number : 0);
        if (combining) {
            combineOne(key, accumulator);
        } else {
            combineFew(key, accumulator);
        }
    }

    private void combineOne(@Nullable Object key, long accumulator) throws Exception {
        int start = waitingKeys.position();
        encoder.writeKey(key, waitingKeys);
        int length = waitingKeys.position() - start;
        if (length > ShortKeys.MOST_BYTES) {
            byte[] bytes = waitingKeys.array();
            waitingKeys.truncate(start);
            combineLong(bytes, start, length, encoder.keyCodec().hash(key, bytes, start), accumulator);
        } else {
            ends[waiting] = start + length;
            accumulators[waiting] = accumulator;
            if (++waiting == MOST_WAITING) {
                combineShort();
            }
        }
    }

    /** Combines the short keys that wait, or writes them if that is given up. */
    private void combineShort() throws Exception {
        look(waiting);
        waitingKeys.skip(ShortKeys.MOST_BYTES); // what may be read behind the last one
        byte[] bytes = waitingKeys.array();
        int start = 0;
        for (int i = 0; i < waiting; i++) {
            int length = ends[i] - start;
            while (combining && !shortKeys.add(bytes, start, length, accumulators[i])) {
                if (!shortKeys.makeRoom(bytes, start, length, mapBytes - longKeys.heldBytes())) {
                    makeRoom();
                }
            }
            if (!combining) {
                writeShort(bytes, start, accumulators[i]);
            }
            start = ends[i];
        }
        waiting = 0;
        waitingKeys.reset();
    }

    private void combineLong(byte[] key, int offset, int length, long hash, long accumulator) throws Exception {
        look(1);
        boolean isCombined = combining && update(key, offset, length, hash, accumulator);
        if (combining && !isCombined) {
            makeRoom();
            isCombined = combining && update(key, offset, length, hash, accumulator);
        }
        if (!isCombined) {
            writeCombined(key, offset, length, hash, accumulator);
        }
    }

    private boolean update(byte[] key, int offset, int length, long hash, long accumulator) throws IOException {
        longKeys.limit(mapBytes - shortKeys.heldBytes());
        return longKeys.update(key, offset, length, hash, accumulator);
    }

    /** Counts rows, and looks after the first so many whether it is worth while to go on. */
    private void look(int rows) throws Exception {
        if (combining && gauge.countRows(rows) && gauge.hasSeenEnough() && gauge.reducesByFewKeys(size())) {
            stopCombiningAll();
        }
    }

    private int size() {
        return shortKeys.size() + longKeys.size();
    }

    /** Empties the tables, for good if they did not help, or if there is no room in empty ones. */
    private void makeRoom() throws Exception {
        if (size() == 0 || gauge.reducesByFewKeys(size())) {
            stopCombiningAll();
        } else {
            emptyTables();
        }
    }

    private void stopCombiningAll() throws Exception {
        combining = false;
        boolean isWorthwhile = !gauge.reducesTooLittle(size());
        emptyTables();
        if (isWorthwhile) {
            recent = new RecentKeys(kind, FEWEST_FOUND, this::writeCombined);
        }
    }

    private void combineFew(@Nullable Object key, long accumulator) throws Exception {
        encoded.reset();
        encoder.writeKey(key, encoded);
        int length = encoded.position();
        long hash = encoder.keyCodec().hash(key, encoded.array(), 0);
        RecentKeys few = recent;
        if (few == null || !few.update(encoded.array(), 0, length, hash, accumulator)) {
            EncodedLongs.write(accumulator, encoded);
            write(encoded, length, hash);
        }
    }

    /** Writes what was combined for a short key, behind which sixteen bytes can be read. */
    private void writeShort(byte[] key, int offset, long accumulator) throws Exception {
        Codec<Object> codec = encoder.keyCodec();
        shortKey.reset(key, offset, ShortKeys.MOST_BYTES);
        Object value = codec.read(shortKey);
        writeCombined(key, offset, shortKey.position() - offset, codec.hash(value, key, offset), accumulator);
    }

    private void writeCombined(byte[] key, int offset, int length, long hash, long accumulator) throws Exception {
        combined.reset();
        combined.writeBytes(key, offset, length);
        EncodedLongs.write(accumulator, combined);
        write(combined, length, hash);
    }

    private void write(ByteWriter record, int keyBytes, long hash) throws Exception {
        keys.saw(hash, encoder.keyCodec(), record, keyBytes);
        writer.write(partitioner.partition(0, hash), record.array(), 0, record.position(), 1);
    }

    /** Writes what it holds, and holds nothing any more. */
    void empty() throws Exception {
        combineShort();
        if (recent != null) {
            recent.empty();
        }
        emptyTables();
    }

    private void emptyTables() throws Exception {
        ShortKeys.Entries ofShort = shortKeys.entries();
        byte[] key = new byte[ShortKeys.MOST_BYTES];
        while (ofShort.next()) {
            ofShort.copyKey(key);
            writeShort(key, 0, ofShort.accumulator());
        }
        shortKeys.clear();
        ByteAggregationMap.Entries entries = longKeys.entries();
        while (entries.next()) {
            writeCombined(
                    entries.array(), entries.keyOffset(), entries.keyLength(), entries.hash(), entries.accumulator());
        }
        longKeys.clear();
        gauge.reset();
    }

    @Override
    public void close() {
        shortKeys.close();
        longKeys.close();
    }
}
