package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;

/**
 * Parts of {@link RowWork} that need no function, since they are components as they are: the columns are copied. The loops are
 * the same for all programs, and so are compiled once. Immutable.
 *
 * @param key the component that keys are, or {@link #NONE}
 * @param keyType the class of keys; {@code Object} for those of a column of objects
 * @param inputs the components that inputs are, each of them {@link #NONE} if it is not copied
 * @param types the types of all columns
 */
@SuppressWarnings("ArrayRecordComponent") // nobody changes it
public record CopiedParts(int key, Class<?> keyType, int[] inputs, Class<?>[] types) {

    static final int NONE = -1;

    boolean isEmpty() {
        return key == NONE && Arrays.stream(inputs).allMatch(input -> input == NONE);
    }

    /** Copies what belongs to the rows that are left. */
    public void copy(Vector[] columns, RowValues into) {
        if (key != NONE) {
            copyKeys(columns[key], into);
        }
        for (int input = 0; input < inputs.length; input++) {
            if (inputs[input] != NONE && into.longs(input).length > 0) {
                columns[inputs[input]].gather(into.places, 0, into.size, into.longs(input));
            } else if (inputs[input] != NONE) {
                columns[inputs[input]].gather(into.places, 0, into.size, into.scratch());
                PrimitiveKind.of(types[inputs[input]]).toDoubles(into.scratch(), into.size, into.doubles(input));
            }
        }
    }

    private void copyKeys(Vector column, RowValues into) {
        int[] places = into.places;
        byte kind = keyType == Integer.class
                ? RowValues.INTEGER
                : keyType == Long.class ? RowValues.LONG : RowValues.OBJECT;
        Arrays.fill(into.keyKinds, 0, into.size, kind);
        if (!types[key].isPrimitive()) {
            for (int row = 0; row < into.size; row++) {
                into.keyObjects[row] = column.value(places[row]);
            }
            return;
        }
        column.gather(places, 0, into.size, into.keyNumbers);
        into.integerKeys = kind == RowValues.INTEGER ? into.size : 0;
        into.longKeys = kind == RowValues.LONG ? into.size : 0;
    }
}
