package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.ValueColumn;
import java.util.Arrays;

/**
 * Parts of {@link RowWork} that need no function, since they are components as they are: the columns are copied. The loops are
 * the same for all programs, and so are compiled once. Immutable.
 *
 * @param key the component that keys are, or {@link #NONE}
 * @param keyType the class of keys; {@code Object} for those of a column of objects
 * @param inputs the components that inputs are, each of them {@link #NONE} if it is not copied
 */
@SuppressWarnings("ArrayRecordComponent") // nobody changes it
public record CopiedParts(int key, Class<?> keyType, int[] inputs) {

    static final int NONE = -1;

    boolean isEmpty() {
        return key == NONE && Arrays.stream(inputs).allMatch(input -> input == NONE);
    }

    /** Copies what belongs to the rows that are left. */
    public void copy(Object[] columns, RowValues into) {
        if (key != NONE) {
            copyKeys(columns[key], into);
        }
        for (int input = 0; input < inputs.length; input++) {
            if (inputs[input] != NONE && into.longs(input).length > 0) {
                PickedRows.words(columns[inputs[input]], into.places, into.size, into.longs(input));
            } else if (inputs[input] != NONE) {
                PickedRows.decimals(columns[inputs[input]], into.places, into.size, into.doubles(input));
            }
        }
    }

    private void copyKeys(Object column, RowValues into) {
        int[] places = into.places;
        byte kind = keyType == Integer.class
                ? RowValues.INTEGER
                : keyType == Long.class ? RowValues.LONG : RowValues.OBJECT;
        Arrays.fill(into.keyKinds, 0, into.size, kind);
        if (column instanceof ValueColumn values) {
            for (int row = 0; row < into.size; row++) {
                into.keyObjects[row] = values.get(places[row]);
            }
            return;
        }
        PickedRows.words(column, places, into.size, into.keyNumbers);
        into.integerKeys = kind == RowValues.INTEGER ? into.size : 0;
        into.longKeys = kind == RowValues.LONG ? into.size : 0;
    }
}
