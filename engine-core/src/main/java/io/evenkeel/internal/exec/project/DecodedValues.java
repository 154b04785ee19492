package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.EncodedTexts;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.DistinctValues;
import io.evenkeel.internal.vector.PackedTexts;
import io.evenkeel.internal.vector.ValueColumn;
import io.evenkeel.internal.vector.ValuePool;
import io.evenkeel.internal.vector.Vector;
import org.jspecify.annotations.Nullable;

/**
 * Makes columns of objects of one flat column. Values that never change are decoded once, in whichever blocks they come, and are
 * numbers of one dictionary; where most are new, each row's is decoded. Confined to the task's thread.
 */
final class DecodedValues {

    /** From so many values on it gives up where next to none came again. */
    private static final int FEW = 1 << 14;

    private static final double NEARLY_ALL = 0.99;

    /** From so many on it gives up where more than half are new. */
    private static final int MANY = 1 << 17;

    /** What an object takes beside its content, with its place in the dictionary. */
    private static final int OBJECT_BYTES = 48;

    private final RowType part;
    private final ByteReader in = new ByteReader();
    private final RowSizes sizes = new RowSizes(new ObjectSizes());

    /** Both null once it has given up. */
    private @Nullable DistinctValues distinct;

    private @Nullable Dictionary dictionary;
    private long rows;

    DecodedValues(RowType part) {
        this.part = part;
        if (part.isImmutable()) {
            distinct = new DistinctValues();
            dictionary = new Dictionary(part.type(), sizes);
        }
    }

    /** What it holds, about. */
    long bytes() {
        return distinct == null
                ? 0
                : 2 * distinct.bytes() + (long) OBJECT_BYTES * distinct.pool().size();
    }

    /** Holds nothing any more. */
    void giveUp() {
        distinct = null;
        dictionary = null;
    }

    /** The values of so many rows, in a column that is never written again. */
    ValueColumn of(Vector column, int count) {
        DistinctValues known = distinct;
        Dictionary decoded = dictionary;
        if (known == null || decoded == null) {
            return each(column.pool(), column.words(count), count);
        }
        int[] codes = TypedColumns.ints(known.numbers(column, count, true).words(count), count);
        int size = known.pool().size();
        while (decoded.size() < size) {
            decoded.append(known.pool().value(decoded.size(), part.ownCodec(), in));
        }
        rows += count;
        if (size > MANY ? 2L * size > rows : size > FEW && size > NEARLY_ALL * rows) {
            giveUp();
        }
        return ValueColumn.of(part.type(), decoded, codes, sizes);
    }

    private ValueColumn each(ValuePool pool, long[] numbers, int count) {
        PackedTexts texts = EncodedTexts.isOf(part) ? PackedTexts.of(pool, numbers, count) : null;
        if (texts != null) {
            return ValueColumn.of(texts, count);
        }
        @Nullable Object[] values = Dictionary.array(part.type(), count);
        for (int row = 0; row < count; row++) {
            values[row] = pool.value((int) numbers[row], part.ownCodec(), in);
        }
        return ValueColumn.of(part.type(), null, values);
    }
}
