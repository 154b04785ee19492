package io.evenkeel.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/** Bulk-copies numbers that need no logical conversion into primitive arrays. Stateless. */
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

    /** Copies plain values. */
    static void copy(ByteBuffer plain, PrimitiveTypeName physical, Object into, int at, int count) {
        plain.order(ByteOrder.LITTLE_ENDIAN);
        if (into instanceof int[] ints) {
            plain.asIntBuffer().get(ints, at, count);
        } else if (into instanceof float[] floats) {
            plain.asFloatBuffer().get(floats, at, count);
        } else if (physical == PrimitiveTypeName.INT64) {
            plain.asLongBuffer().get((long[]) into, at, count);
        } else if (physical == PrimitiveTypeName.DOUBLE) {
            plain.asDoubleBuffer().get((double[]) into, at, count);
        } else if (into instanceof long[] longs) {
            widen(plain, longs, at, count);
        } else {
            widen(plain, physical == PrimitiveTypeName.FLOAT, (double[]) into, at, count);
        }
    }

    private static void widen(ByteBuffer plain, long[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = plain.getInt();
        }
    }

    private static void widen(ByteBuffer plain, boolean areFloats, double[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = areFloats ? (double) plain.getFloat() : (double) plain.getInt();
        }
    }

    /** Copies the dictionary entries with the given ids into an array of the same type. */
    static void pick(Object entries, int[] numbers, Object into, int at, int count) {
        if (into instanceof int[] ints) {
            pickInts((int[]) entries, numbers, ints, at, count);
        } else if (into instanceof long[] longs) {
            pickLongs((long[]) entries, numbers, longs, at, count);
        } else if (into instanceof double[] doubles) {
            pickDoubles((double[]) entries, numbers, doubles, at, count);
        } else {
            pickFloats((float[]) entries, numbers, (float[]) into, at, count);
        }
    }

    private static void pickInts(int[] entries, int[] numbers, int[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = entries[numbers[i]];
        }
    }

    private static void pickLongs(long[] entries, int[] numbers, long[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = entries[numbers[i]];
        }
    }

    private static void pickDoubles(double[] entries, int[] numbers, double[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = entries[numbers[i]];
        }
    }

    private static void pickFloats(float[] entries, int[] numbers, float[] into, int at, int count) {
        for (int i = 0; i < count; i++) {
            into[at + i] = entries[numbers[i]];
        }
    }
}
