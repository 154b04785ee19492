package io.evenkeel.internal.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Bulk-copies numbers that need no logical conversion into the words of a vector. Stateless. */
final class NumberArrays {

    private NumberArrays() {}

    /** Returns whether a column that is readable as the given type can be bulk-copied. */
    static boolean takes(PrimitiveType column, Class<?> type) {
        LogicalTypeAnnotation meaning = column.getLogicalTypeAnnotation();
        boolean isPlain = meaning == null
                || (meaning instanceof IntLogicalTypeAnnotation whole && (whole.isSigned() || type == int.class));
        boolean mayRound = type == double.class && column.getPrimitiveTypeName() == PrimitiveTypeName.INT64;
        return isPlain
                && !mayRound
                && (type == int.class || type == long.class || type == double.class || type == float.class);
    }

    /** Copies plain values as words of a primitive type. */
    static void copy(ByteBuffer plain, PrimitiveTypeName physical, Class<?> type, long[] into, int at, int count) {
        plain.order(ByteOrder.LITTLE_ENDIAN);
        if (physical == PrimitiveTypeName.INT64 || physical == PrimitiveTypeName.DOUBLE) {
            plain.asLongBuffer().get(into, at, count);
        } else if (type == double.class) {
            toDoubles(plain, physical == PrimitiveTypeName.FLOAT, into, at, count);
        } else {
            widen(plain, plain.position(), into, at, count);
        }
    }

    private static void widen(ByteBuffer plain, int start, long[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = plain.getInt(start + Integer.BYTES * i);
        }
    }

    private static void toDoubles(ByteBuffer plain, boolean areFloats, long[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = Double.doubleToRawLongBits(areFloats ? (double) plain.getFloat() : (double) plain.getInt());
        }
    }

    /** Moves the words of the non-null values to their rows, whose marks are 1, and makes those of the others 0. */
    static void spread(long[] words, int at, int[] marks, int present, int rows) {
        int next = present;
        for (int row = rows - 1; row >= next; row--) {
            int mark = marks[row];
            next -= mark;
            words[at + row] = words[at + next] & -mark;
        }
    }
}
