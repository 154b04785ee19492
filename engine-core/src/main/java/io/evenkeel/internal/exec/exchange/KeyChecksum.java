package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.RoundedValues;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchHasher;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The share of an exchange with computed keys in its task's {@link io.evenkeel.internal.shuffle.sketch.RoutingChecksum}. It is a
 * sum over the rows before they are combined, so it depends neither on their order nor on memory.
 *
 * <p>A row adds the hash of its key, or its partition in a sort. That misses two rows that trade places, as sums of doubles
 * easily do, so a row with a fractional key also adds its content. That is {@linkplain RoundedValues rounded}: a sum may differ
 * without harm if its row stays in its partition. Confined to the task's thread.
 */
public final class KeyChecksum {

    /** Includes decimals, because the key of a double is one where keys are compared as in SQL. */
    private static final Set<Class<?>> FRACTIONAL =
            Set.of(double.class, float.class, Double.class, Float.class, BigDecimal.class);

    private final boolean hashesKeys;
    private final BatchHasher hasher = new BatchHasher();
    private long ofKeys;
    private long ofContents;

    /** Cleared by a row that has no hash. All contents are then left out, whichever came before it. */
    private boolean hashesContents = true;

    /** Creates the checksum of an exchange by key. */
    public KeyChecksum(PartitionRule rule) {
        this.hashesKeys = !(rule instanceof PartitionRule.ByRange);
    }

    /** Returns the sum over all rows so far. */
    public long value() {
        return hashesContents ? ofKeys + ofContents : ofKeys;
    }

    /** Adds a row that is about to be combined. */
    public void add(@Nullable Object key, @Nullable Object value) {
        long hash = StructuralHash.hash(key);
        ofKeys += hash;
        try {
            if (hashesContents && isFractional(key)) {
                addContent(hash, roundedHash(value));
            }
        } catch (RuntimeException e) {
            hashesContents = false;
        }
    }

    /** Adds rows that are about to be combined. Returns false, having added nothing, if their values may be needed. */
    public boolean tryAdd(Batch keys) {
        if (hashesContents && mayBeFractional(keys.rowType())) {
            return false;
        }
        long[] hashes = hasher.of(keys);
        for (int row = 0; row < keys.size(); row++) {
            ofKeys += hashes[row];
        }
        return true;
    }

    /** Adds the pairs that are not dropped. */
    void add(Batch pairs, long[] keyHashes, int[] partitions) {
        for (int row = 0; row < pairs.size(); row++) {
            if (partitions[row] != PartitionFunction.DROPPED) {
                ofKeys += hashesKeys ? keyHashes[row] : StructuralHash.ofInteger(partitions[row]);
            }
        }
        try {
            if (hashesContents && mayBeFractional(pairs.keys().rowType())) {
                addContents(pairs.keys(), pairs.values(), keyHashes, partitions);
            }
        } catch (RuntimeException e) {
            hashesContents = false;
        }
    }

    private void addContents(Batch keys, Batch values, long[] keyHashes, int[] partitions) {
        boolean rounds = mayBeFractional(values.rowType());
        long[] valueHashes = null;
        for (int row = 0; row < keys.size(); row++) {
            Object key = keys.value(row);
            if (!isFractional(key)) {
                continue;
            }
            long place = hashesKeys ? keyHashes[row] : StructuralHash.step(roundedHash(key), partitions[row]);
            if (rounds) {
                addContent(place, roundedHash(values.value(row)));
            } else {
                valueHashes = valueHashes == null ? hasher.of(values) : valueHashes;
                addContent(place, valueHashes[row]);
            }
        }
    }

    private static long roundedHash(@Nullable Object value) {
        return StructuralHash.hash(RoundedValues.of(value));
    }

    private void addContent(long keyHash, long valueHash) {
        ofContents += StructuralHash.finish(31 * keyHash + valueHash);
    }

    /** Returns false only if no value of the type {@link #isFractional}. */
    private static boolean mayBeFractional(RowType type) {
        return switch (type.kind()) {
            case NUMBER, LOGICAL -> FRACTIONAL.contains(type.type());
            case ENCODED -> !type.isImmutable() || FRACTIONAL.contains(type.type());
            case NULLABLE, PARTS -> type.parts().stream().anyMatch(KeyChecksum::mayBeFractional);
        };
    }

    private static boolean isFractional(@Nullable Object key) {
        if (key == null || key instanceof Long || key instanceof String || key instanceof Integer) {
            return false;
        } else if (key instanceof Number) {
            return key instanceof Double || key instanceof Float || key instanceof BigDecimal;
        } else if (key instanceof Pair<?, ?> pair) {
            return isFractional(pair.key()) || isFractional(pair.value());
        } else if (key instanceof Record) {
            return hasFractionalComponent(key);
        } else if (key instanceof Row row) {
            return isFractional(row.values());
        } else if (key instanceof Object[] elements) {
            return isFractional(Arrays.asList(elements));
        } else if (key instanceof Collection<?> elements) {
            return elements.stream().anyMatch(KeyChecksum::isFractional);
        }
        return key instanceof Optional<?> optional && isFractional(optional.orElse(null));
    }

    private static boolean hasFractionalComponent(Object record) {
        for (RecordShape.Component component : RecordShape.of(record.getClass()).components()) {
            Class<?> type = component.type();
            if (type.isPrimitive()
                    ? type == double.class || type == float.class
                    : type != String.class && isFractional(component.valueOf(record))) {
                return true;
            }
        }
        return false;
    }
}
