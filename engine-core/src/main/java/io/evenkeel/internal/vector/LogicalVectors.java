package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The vectors that hold the values of a {@link LogicalType} in a batch. Confined to the task's thread. */
final class LogicalVectors {

    private final LogicalType type;
    private final Codec<Object> codec;
    private final Vector first;

    /** Null if the type has no such column. */
    private final @Nullable Vector second;

    private final @Nullable Vector overflow;

    LogicalVectors(RowType rowType, List<Vector> columns) {
        this.type = LogicalType.of(rowType.type()).orElseThrow();
        this.codec = rowType.ownCodec();
        this.first = columns.get(0);
        this.second = type.words().size() > 1 ? columns.get(1) : null;
        this.overflow = type.hasOverflow() ? columns.get(columns.size() - 1) : null;
    }

    LogicalType type() {
        return type;
    }

    /** Returns the value of a row. */
    Object get(int row) {
        Object large = overflow == null ? null : overflow.value(row);
        return large != null ? large : type.make(first.get(row), second == null ? 0 : second.get(row));
    }

    /**
     * Sets the last row to a value, or to no value if it is null.
     *
     * @return the number of variable-width bytes that were written
     */
    int set(int row, @Nullable Object value) {
        boolean fits = value != null && type.fits(value);
        first.setLast(row, value != null && fits ? type.first(value) : 0);
        if (second != null) {
            second.setLast(row, value != null && fits ? type.second(value) : 0);
        }
        if (overflow == null) {
            return 0;
        } else if (row == 0) {
            overflow.use(null);
        }
        int id = value == null || fits ? 0 : overflow.ownDictionary(codec, row).add(value);
        overflow.setLast(row, id);
        return overflow.dictionary().length(id);
    }

    /** Computes the structural hashes of the first rows. */
    void hash(int count, long[] into) {
        long[] firsts = first.words(count);
        long[] seconds = second == null ? firsts : second.words(count);
        for (int row = 0; row < count; row++) {
            into[row] = type.hash(firsts[row], seconds[row]);
        }
        for (int row = 0; overflow != null && overflow.dictionary().size() > 1 && row < count; row++) {
            into[row] = overflow.get(row) == 0 ? into[row] : StructuralHash.hash(overflow.value(row));
        }
    }
}
