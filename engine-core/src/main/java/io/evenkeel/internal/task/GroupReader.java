package io.evenkeel.internal.task;

import io.evenkeel.error.Closing;
import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.combine.HeldGroups;
import io.evenkeel.internal.combine.HotKeys;
import io.evenkeel.internal.combine.KeyGroups;
import io.evenkeel.internal.combine.RecordGrouper;
import io.evenkeel.internal.combine.WordGroups;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.exchange.ShuffleCursor;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads shuffles, one for each side, and groups their records by key. Keys of all sides are brought to one codec, the
 * values of a side too: to the one they are all written by, or to the codec that takes anything. Confined to the task's
 * thread.
 */
final class GroupReader {

    private final ReduceInputs inputs;
    private final Codec<Object> keyCodec;
    private final List<Codec<Object>> valueCodecs;
    private final ByteWriter encoded = new ByteWriter(256);

    private final HotKeys hotKeys;

    private GroupReader(ReduceInputs inputs, Codec<Object> keyCodec, List<Codec<Object>> valueCodecs) {
        this.inputs = inputs;
        this.keyCodec = keyCodec;
        this.valueCodecs = valueCodecs;

        this.hotKeys = new HotKeys(inputs.spills(), valueCodecs.size(), keyCodec.canonical() ? inputs.joinBytes() : 0);
    }

    /** Reads one shuffle after the other and groups what they hold. */
    static GroupedSides read(ReduceInputs inputs, int sides) throws IOException {
        GroupReader reading = of(inputs, sides);
        if (sides == 1
                && !inputs.hasBlocks(0)
                && reading.keyCodec.isOneWord()
                && reading.valueCodecs.get(0).isOneWord()) {
            return reading.readWords();
        }
        Optional<RowType> keys = sides == 1 ? inputs.flatKeys() : Optional.empty();
        if (keys.isPresent()) {
            return readFlat(inputs, inputs.flatPairs(keys.get(), 0));
        }
        return reading.read((reader, grouper) -> {
            for (int side = 0; side < sides; side++) {
                reader.addAll(grouper, side);
            }
        });
    }

    private static GroupReader of(ReduceInputs inputs, int sides) {
        Codec<Object> tagged = inputs.codecs().tagged();
        List<Codec<Object>> values = new ArrayList<>();
        for (int side = 0; side < sides; side++) {
            values.add(inputs.valueCodec(side).orElse(tagged));
        }
        return new GroupReader(inputs, inputs.keyCodec().orElse(tagged), values);
    }

    /** Groups sides of flat pairs, of which one is read first. */
    static GroupedSides read(ReduceInputs inputs, List<BatchSource> all, List<RowType> sides, int first)
            throws IOException {
        List<Codec<Object>> values =
                sides.stream().map(pairs -> pairs.parts().get(1).ownCodec()).toList();
        return new GroupReader(inputs, sides.get(0).parts().get(0).ownCodec(), values).read((reader, grouper) -> {
            for (int i = 0; i < all.size(); i++) {
                int side = (first + i) % all.size();
                reader.addFlat(all.get(side), grouper, side);
            }
        });
    }

    private void addFlat(BatchSource input, RecordGrouper<Object> grouper, int side) throws IOException {
        for (Batch pairs = input.next(); pairs != null; pairs = input.next()) {
            inputs.context().checkCancelled();
            Batch keys = pairs.keys();
            Batch values = pairs.values();
            for (int row = 0; row < pairs.size(); row++) {
                encoded.reset();
                keys.write(row, encoded);
                int keyLength = encoded.position();
                values.write(row, encoded);
                add(
                        grouper,
                        side,
                        StructuralHash.hashBytes(encoded.array(), 0, keyLength),
                        encoded.array(),
                        0,
                        keyLength,
                        encoded.position());
            }
        }
    }

    /** Groups one side in memory, and by the grouper where that does not hold it. */
    private static GroupedSides readFlat(ReduceInputs inputs, RowType pairs) throws IOException {
        try (BatchSource shuffle = inputs.openFlat(0, pairs)) {
            HeldInput held = new HeldInput(shuffle, pairs, inputs.spills().memory(), inputs.heldBytes());
            try {
                Optional<HeldGroups> groups = held.fill() ? HeldGroups.of(held.rows(), held) : Optional.empty();
                return groups.isPresent()
                        ? new GroupedSides(
                                groups.get(), List.of(pairs.parts().get(1).ownCodec()))
                        : read(inputs, List.of(held), List.of(pairs), 0);
            } catch (Throwable e) {
                held.close();
                throw e;
            }
        }
    }

    /** Groups records of two words in memory, and by the grouper where that does not hold them. */
    private GroupedSides readWords() throws IOException {
        WordGroups<Object> words = new WordGroups<>(inputs.spills().memory(), keyCodec, inputs.joinBytes());
        try (ShuffleCursor cursor = inputs.open(0)) {
            EncodedRecord record = new EncodedRecord(keyCodec);
            while (cursor.next()) {
                ByteReader in = cursor.in();
                boolean isTaken = record.skipKey(in);
                cursor.valueCodec().skip(in);
                if (isTaken && !add(record, in.position(), words)) {
                    cursor.back(record.start());
                    return read((reader, grouper) -> {
                        words.moveTo(grouper);
                        reader.addAll(cursor, grouper, 0);
                    });
                }
            }
            if (words.sort()) {
                return grouped(words);
            }
            return read((reader, grouper) -> words.moveTo(grouper));
        } catch (Throwable e) {
            words.close();
            Closing.after(e, hotKeys);
            throw e;
        }
    }

    /** Takes a record that ends there; false if there is no room for it. */
    private boolean add(EncodedRecord record, int end, WordGroups<Object> words) throws IOException {
        long hash = record.hash();
        int length = end - record.start();
        return hotKeys.take(0, hash, record.array(), record.start(), record.keyLength(), length)
                || words.add(hash, record.array(), record.start(), record.keyLength(), length);
    }

    private GroupedSides grouped(KeyGroups<Object> groups) {
        return new GroupedSides(hotKeys.completing(groups, keyCodec), valueCodecs);
    }

    /** What puts all records into the grouper. */
    @FunctionalInterface
    private interface Filling {
        void fill(GroupReader reader, RecordGrouper<Object> grouper) throws IOException;
    }

    private GroupedSides read(Filling filling) throws IOException {
        RecordGrouper<Object> grouper = new RecordGrouper<>(inputs.spills(), keyCodec, valueCodecs.size());
        try {
            filling.fill(this, grouper);
            return grouped(grouper.groups());
        } catch (Throwable e) {
            Closing.after(e, grouper);
            Closing.after(e, hotKeys);
            throw e;
        }
    }

    private void addAll(RecordGrouper<Object> grouper, int side) throws IOException {
        try (ShuffleCursor cursor = inputs.open(side)) {
            addAll(cursor, grouper, side);
        }
    }

    private void addAll(ShuffleCursor cursor, RecordGrouper<Object> grouper, int side) throws IOException {
        Codec<Object> valueCodec = valueCodecs.get(side);
        EncodedRecord record = new EncodedRecord(keyCodec);
        while (cursor.next()) {
            if (cursor.keyCodec() == keyCodec && cursor.valueCodec() == valueCodec && keyCodec.canonical()) {
                ByteReader in = cursor.in();
                boolean isTaken = record.skipKey(in);
                valueCodec.skip(in);
                if (isTaken) {
                    int length = in.position() - record.start();
                    add(grouper, side, record.hash(), record.array(), record.start(), record.keyLength(), length);
                }
            } else {
                addObject(cursor, grouper, side, valueCodec);
            }
        }
    }

    private void addObject(ShuffleCursor cursor, RecordGrouper<Object> grouper, int side, Codec<Object> valueCodec)
            throws IOException {
        Object key = cursor.keyCodec().read(cursor.in());
        Object value = cursor.valueCodec().read(cursor.in());

        encoded.reset();
        keyCodec.write(key, encoded);
        int keyLength = encoded.position();
        valueCodec.write(value, encoded);
        long hash = keyCodec.canonical()
                ? StructuralHash.hashBytes(encoded.array(), 0, keyLength)
                : StructuralHash.hash(key);
        add(grouper, side, hash, encoded.array(), 0, keyLength, encoded.position());
    }

    private void add(
            RecordGrouper<Object> grouper, int side, long hash, byte[] record, int offset, int keyLength, int length)
            throws IOException {
        if (!hotKeys.take(side, hash, record, offset, keyLength, length)) {
            grouper.add(side, hash, record, offset, keyLength, length);
        }
    }
}
