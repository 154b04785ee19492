package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.List;

/**
 * The keys and inputs of a {@link RowWork} that are plain columns, and are copied instead of calling a function. These
 * loops are shared by all programs, so they are compiled once. Immutable.
 *
 * @param key the column of the keys, or {@link #NONE}
 * @param keyType the class of the keys; {@code Object} for a column of objects
 * @param inputs the column of each input, or {@link #NONE} if it is not copied
 * @param kinds how each input is stored
 * @param types the types of all columns
 */
@SuppressWarnings("ArrayRecordComponent") // never modified
public record CopiedParts(int key, Class<?> keyType, int[] inputs, List<RowWork.Kind> kinds, Class<?>[] types) {

    static final int NONE = -1;

    /** Copies the words of the selected rows. */
    public void copy(Vector[] columns, RowValues into) {
        if (key != NONE) {
            copyKeys(columns[key], into);
        }
        for (int input = 0; input < inputs.length; input++) {
            if (inputs[input] != NONE) {
                copyInput(columns[inputs[input]], types[inputs[input]], kinds.get(input), into, input);
            }
        }
    }

    static void copyInput(Vector column, Class<?> type, RowWork.Kind kind, RowValues into, int input) {
        if (kind == RowWork.Kind.LONG) {
            column.gather(into.positions, 0, into.size, into.longs(input));
            return;
        }
        copyDoubles(column, PrimitiveKind.of(type), into, input);
        if (kind == RowWork.Kind.SUMMAND) {
            toSummands(into.doubles(input), into.size);
        }
    }

    private static void toSummands(double[] numbers, int count) {
        for (int row = 0; row < count; row++) {
            numbers[row] += 0.0;
        }
    }

    private static void copyDoubles(Vector column, PrimitiveKind kind, RowValues into, int input) {
        int[] positions = into.positions;
        int count = into.size;
        if (Positions.areConsecutive(positions, 0, count) && !column.isConstant()) {
            kind.toDoubles(column.words(positions[0] + count), positions[0], count, into.doubles(input));
        } else {
            column.gather(positions, 0, count, into.scratch());
            kind.toDoubles(into.scratch(), 0, count, into.doubles(input));
        }
    }

    private void copyKeys(Vector column, RowValues into) {
        int[] positions = into.positions;
        byte kind = keyType == Integer.class
                ? RowValues.INTEGER
                : keyType == Long.class ? RowValues.LONG : RowValues.OBJECT;
        Arrays.fill(into.keyKinds, 0, into.size, kind);
        if (!types[key].isPrimitive()) {
            for (int row = 0; row < into.size; row++) {
                into.keyObjects[row] = column.value(positions[row]);
            }
            return;
        }
        column.gather(positions, 0, into.size, into.keyNumbers);
        into.integerKeys = kind == RowValues.INTEGER ? into.size : 0;
        into.longKeys = kind == RowValues.LONG ? into.size : 0;
    }
}
