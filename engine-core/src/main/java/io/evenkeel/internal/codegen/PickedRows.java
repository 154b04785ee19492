package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** Copies values of columns from some places to others, one after the other. Stateless. */
public final class PickedRows {

    private PickedRows() {}

    /** The values at some places. */
    public static Object of(Object column, int[] places, int count) {
        if (column instanceof ValueColumn values) {
            return values.at(places, count);
        } else if (column instanceof int[] numbers) {
            return ints(numbers, places, count, new int[count]);
        } else if (column instanceof long[] numbers) {
            return longs(numbers, places, count, new long[count]);
        } else if (column instanceof double[] numbers) {
            return doubles(numbers, places, count, new double[count]);
        }
        PrimitiveKind kind = PrimitiveKind.of(column.getClass().getComponentType());
        Object picked = Array.newInstance(column.getClass().getComponentType(), count);
        for (int i = 0; i < count; i++) {
            kind.put(kind.word(column, places[i]), picked, i);
        }
        return picked;
    }

    /** The same of a column of primitive values as words. */
    public static void words(Object column, int[] places, int count, long[] into) {
        if (column instanceof int[] numbers) {
            widened(numbers, places, count, into);
        } else if (column instanceof long[] numbers) {
            longs(numbers, places, count, into);
        } else if (column instanceof double[] numbers) {
            bits(numbers, places, count, into);
        } else {
            PrimitiveKind kind = PrimitiveKind.of(column.getClass().getComponentType());
            for (int i = 0; i < count; i++) {
                into[i] = kind.word(column, places[i]);
            }
        }
    }

    /** The same of a column of numbers as doubles. */
    static void decimals(Object column, int[] places, int count, double[] into) {
        if (column instanceof double[] numbers) {
            doubles(numbers, places, count, into);
        } else if (column instanceof int[] numbers) {
            converted(numbers, places, count, into);
        } else if (column instanceof float[] numbers) {
            for (int i = 0; i < count; i++) {
                into[i] = numbers[places[i]];
            }
        } else {
            PrimitiveKind kind = PrimitiveKind.of(column.getClass().getComponentType());
            for (int i = 0; i < count; i++) {
                into[i] = (double) kind.word(column, places[i]);
            }
        }
    }

    // Each loop is a method, so that it is compiled by itself, soon, and once whatever types come later.

    private static int[] ints(int[] numbers, int[] places, int count, int[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = numbers[places[i]];
        }
        return into;
    }

    private static long[] longs(long[] numbers, int[] places, int count, long[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = numbers[places[i]];
        }
        return into;
    }

    private static double[] doubles(double[] numbers, int[] places, int count, double[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = numbers[places[i]];
        }
        return into;
    }

    private static void widened(int[] numbers, int[] places, int count, long[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = numbers[places[i]];
        }
    }

    private static void converted(int[] numbers, int[] places, int count, double[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = numbers[places[i]];
        }
    }

    private static void bits(double[] numbers, int[] places, int count, long[] into) {
        for (int i = 0; i < count; i++) {
            into[i] = Double.doubleToRawLongBits(numbers[places[i]]);
        }
    }

    /** Columns for those that nobody looks at: they have nothing, or 0, at so many places. */
    public static Map<Integer, Object> blank(RowForm form, BitSet looked, int places) {
        Map<Integer, Object> blanks = new HashMap<>();
        BitSet columns = form.columns();
        Class<?>[] types = new Class<?>[columns.length()];
        form.addTypes(types);
        columns.andNot(looked);
        columns.stream().forEach(number -> blanks.put(number, blank(types[number], places)));
        return blanks;
    }

    /** Returns a column for tests to put in the place of a pruned one. */
    public static Object poison(Class<?> type, int places) {
        if (type == String.class) {
            Object[] values = Dictionary.array(type, places);
            Arrays.fill(values, ColumnRules.POISON_STRING);
            return ValueColumn.of(type, null, values);
        }
        Object column = blank(type, places);
        for (int i = 0; type.isPrimitive() && i < places; i++) {
            if (column instanceof boolean[] flags) {
                flags[i] = true;
            } else if (column instanceof char[] characters) {
                characters[i] = (char) ColumnRules.POISON_NUMBER;
            } else {
                Array.setByte(column, i, ColumnRules.POISON_NUMBER);
            }
        }
        return column;
    }

    /** A column that has nothing, or 0, at so many places. */
    public static Object blank(Class<?> type, int places) {
        return type.isPrimitive()
                ? Array.newInstance(type, places)
                : ValueColumn.of(type, new int[places], Dictionary.array(type, 1));
    }
}
