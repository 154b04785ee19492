package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.project.RowDecoder;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of keys as {@link PartitionRule.ByRange} defines them. Confined to the task's thread. */
final class RangePartitioner {

    private final Object[] bounds;
    private final Comparator<Object> order;

    /** Per bound: whether the next one is equal. A key equal to such a bound has a partition of its own. */
    private final boolean[] isRepeated;

    /** Flips a word so that signed comparison gives the requested order. */
    private final long flip;

    /** The row type that {@link #words} was computed for. */
    private @Nullable RowType wordType;

    /** The first word of each bound, made comparable; null if the bounds have none in that type. */
    private long @Nullable [] words;

    /** The dictionary of the last keys, and each entry's partition plus 1; 0 where it is not computed yet. */
    private @Nullable Dictionary pool;

    private int[] partitionsOfEntries = {};

    private @Nullable RowDecoder decoder;

    RangePartitioner(List<Object> bounds, Comparator<Object> order) {
        this.bounds = bounds.toArray();
        this.order = order;
        this.flip =
                order instanceof KeyOrder keys && keys.fields().get(0).isDescending() ? Long.MAX_VALUE : Long.MIN_VALUE;
        this.isRepeated = new boolean[bounds.size() + 1];
        for (int i = 0; i + 1 < bounds.size(); i++) {
            isRepeated[i] = order.compare(bounds.get(i), bounds.get(i + 1)) == 0;
        }
    }

    int partition(@Nullable Object key) {
        int low = 0;
        int high = bounds.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(bounds[middle], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return isRepeated[low] && order.compare(bounds[low], key) == 0 ? low + 1 : low;
    }

    void partition(Batch keys, int[] into) {
        long[] ofBounds = words(keys.rowType());
        Batch field = ofBounds == null ? null : firstField(keys);
        if (ofBounds != null && field != null) {
            partitionWords(keys, field, ofBounds, into);
        } else if (keys.rowType().kind() == RowType.Kind.ENCODED) {
            partitionEntries(keys, into);
        } else {
            IntFunction<@Nullable Object> objects = objects(keys);
            for (int row = 0; row < keys.size(); row++) {
                into[row] = partition(objects.apply(row));
            }
        }
    }

    private IntFunction<@Nullable Object> objects(Batch keys) {
        if (decoder == null || !decoder.rowType().equals(keys.rowType())) {
            decoder = new RowDecoder(keys.rowType());
        }
        return decoder.ofUnchanging(keys);
    }

    /** Returns whether keys of a type are compared with the bounds without creating any object. */
    boolean comparesWords(RowType keys) {
        return keys.kind() == RowType.Kind.NUMBER && words(keys) != null;
    }

    @SuppressWarnings("ReferenceEquality") // only a cache key
    private long @Nullable [] words(RowType type) {
        if (type != wordType) {
            wordType = type;
            words = null;
            if (order instanceof KeyOrder
                    && firstField(new Batch(type)) != null
                    && Arrays.stream(bounds).allMatch(type.ownCodec()::accepts)) {
                Batch keys = new Batch(type);
                ByteWriter scratch = new ByteWriter(0);
                Arrays.stream(bounds).forEach(bound -> keys.add(bound, scratch));
                Batch field = firstField(keys);
                words = field == null
                        ? null
                        : IntStream.range(0, bounds.length)
                                .mapToLong(i -> PrimitiveKind.ofWords(field.rowType())
                                                .ordered(field.column(0).get(i))
                                        ^ flip)
                                .toArray();
            }
        }
        return words;
    }

    /** Returns the first sort field if it has no null, and a smaller first word means a smaller value; otherwise null. */
    private @Nullable Batch firstField(Batch keys) {
        Batch field = keys;
        if (((KeyOrder) order).fields().size() > 1) {
            Batch pairs = keys.present(); // the pairs that hold the fields are never null
            if (pairs.rowType().kind() != RowType.Kind.PARTS) {
                return null;
            }
            field = pairs.keys();
        }
        RowType type = field.rowType().withoutNull();
        boolean isOrdered = type.kind() == RowType.Kind.NUMBER
                || (type.kind() == RowType.Kind.LOGICAL && type.type() != BigDecimal.class);
        return isOrdered && (field.size() == 0 || !field.hasNull()) ? field.present() : null;
    }

    /** A key is created only if its first word is that of a bound, and is not all of the key. */
    private void partitionWords(Batch keys, Batch field, long[] ofBounds, int[] into) {
        PrimitiveKind kind = PrimitiveKind.ofWords(field.rowType());
        long[] column = field.column(0).words(keys.size());
        IntFunction<@Nullable Object> objects = keys.rowType().kind() == RowType.Kind.NUMBER ? null : objects(keys);
        for (int row = 0; row < keys.size(); row++) {
            long word = kind.ordered(column[row]) ^ flip;
            int low = 0;
            for (int length = ofBounds.length; length > 0; length >>>= 1) {
                int half = (length + 1) >>> 1;
                low += ofBounds[low + half - 1] < word ? half : 0;
            }
            if (low == ofBounds.length || ofBounds[low] != word) {
                into[row] = low;
            } else {
                into[row] = objects != null ? partition(objects.apply(row)) : isRepeated[low] ? low + 1 : low;
            }
        }
    }

    /** Compares each dictionary entry with the bounds once, however many rows have it. */
    private void partitionEntries(Batch keys, int[] into) {
        Vector entries = keys.column(0);
        Dictionary values = entries.dictionary();
        if (values != pool) {
            pool = values;
            partitionsOfEntries = new int[values.size()];
        } else if (partitionsOfEntries.length < values.size()) {
            partitionsOfEntries = Arrays.copyOf(partitionsOfEntries, 2 * values.size());
        }
        for (int row = 0; row < keys.size(); row++) {
            int entry = (int) entries.get(row);
            if (partitionsOfEntries[entry] == 0) {
                partitionsOfEntries[entry] = 1 + partition(values.decode(entry));
            }
            into[row] = partitionsOfEntries[entry] - 1;
        }
    }
}
