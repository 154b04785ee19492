package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The values of a batch that can be compared without creating them: numbers, dates, times, enums and short decimals. Each
 * becomes two signed words with the order of its {@code compareTo}, except that decimals must have the same scale
 * word. Valid as long as the batch.
 *
 * @param second null if the type has one word
 * @param flags the columns that are 0 where a row has no value
 */
record RankColumn(Type type, Vector first, @Nullable Vector second, List<Vector> flags) {

    /** The second word of null, which no value has. */
    static final long NULL = Long.MIN_VALUE;

    /** @param logical null for {@code long}, {@code int} and {@code double} */
    record Type(Class<?> javaType, @Nullable LogicalType logical) {

        /** Returns whether the first vectors of a row type hold the {@link #stored} words. */
        boolean isStoredAs(RowType rows) {
            return rows.kind() == (logical == null ? RowType.Kind.NUMBER : RowType.Kind.LOGICAL)
                    && rows.type() == javaType;
        }

        /** Returns the word that a vector holds for a word of a rank. */
        long stored(long word) {
            return javaType == double.class ? flipNegative(word) : word;
        }

        /** Returns the value of two words. */
        @Nullable
        Object value(long first, long second) {
            if (second == NULL) {
                return null;
            } else if (logical != null) {
                return logical.make(first, second);
            } else if (javaType == double.class) {
                return Double.longBitsToDouble(flipNegative(first));
            }
            return javaType == int.class ? (Object) (int) first : (Object) first;
        }
    }

    /** Returns the column of the values with a form; empty if there is no form, or they must be compared as objects. */
    static Optional<RankColumn> of(@Nullable RowForm form, Vector[] columns) {
        return form == null ? Optional.empty() : of(form, columns, new ArrayList<>());
    }

    /** Returns the keys of pairs. A row has no value if its pair is null or contains null. */
    static Optional<RankColumn> ofCompletePairs(RowForm pairs, Vector[] columns) {
        List<Vector> flags = new ArrayList<>();
        if (!(present(pairs, columns, flags) instanceof RowForm.Struct pair)) {
            return Optional.empty();
        }
        RowForm value = present(pair.parts().get(1), columns, flags);
        if (value.isNullable()) {
            // Other dictionaries may have an entry that encodes null.
            if (!(value instanceof RowForm.Column column
                    && columns[column.number()].dictionary().isUtf8())) {
                return Optional.empty();
            }
            flags.add(columns[column.number()]);
        }
        return of(pair.parts().get(0), columns, flags);
    }

    private static Optional<RankColumn> of(RowForm form, Vector[] columns, List<Vector> flags) {
        RowForm value = present(form, columns, flags);
        Class<?> type = value.valueType();
        if (value instanceof RowForm.Column column
                && (type == long.class || type == int.class || type == double.class)) {
            return Optional.of(new RankColumn(new Type(type, null), columns[column.number()], null, flags));
        } else if (value instanceof RowForm.Logical logical
                && type != UUID.class // whose second word may be that of null
                && (logical.overflow() < 0
                        || columns[logical.overflow()].dictionary().size() == 1)) {
            Vector second = logical.second() < 0 ? null : columns[logical.second()];
            return Optional.of(new RankColumn(new Type(type, logical.type()), columns[logical.first()], second, flags));
        }
        return Optional.empty();
    }

    /** Returns a form without its null flags, which it adds to a list. */
    private static RowForm present(RowForm form, Vector[] columns, List<Vector> flags) {
        if (form instanceof RowForm.OrNull nullable) {
            flags.add(columns[nullable.number()]);
            return present(nullable.form(), columns, flags);
        }
        return form;
    }

    /** Stores the words of the rows at one or more positions. */
    void gather(int[] positions, int count, long[] firsts, long[] seconds) {
        if (second == null) {
            Arrays.fill(seconds, 0, count, 0);
        } else {
            second.gather(positions, 0, count, seconds);
        }
        for (Vector flag : flags) {
            if (!flag.isAlwaysSet()) {
                flag.gather(positions, 0, count, firsts);
                markNulls(firsts, count, seconds);
            }
        }
        first.gather(positions, 0, count, firsts);
        if (type.javaType() == double.class) {
            orderDoubles(firsts, count);
        }
    }

    private static void markNulls(long[] isPresent, int count, long[] seconds) {
        for (int row = 0; row < count; row++) {
            seconds[row] = isPresent[row] == 0 ? NULL : seconds[row];
        }
    }

    private static void orderDoubles(long[] bits, int count) {
        for (int row = 0; row < count; row++) {
            // The conversion maps all NaNs to the one that is above infinity.
            bits[row] = flipNegative(Double.doubleToLongBits(Double.longBitsToDouble(bits[row])));
        }
    }

    private static long flipNegative(long bits) {
        return bits ^ ((bits >> (Long.SIZE - 1)) >>> 1);
    }
}
