package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FieldValues;
import java.util.Arrays;

/**
 * The repetition and definition levels of some rows at one node of the schema. There is an entry for each value of the
 * node, and for each null or empty list above it. Immutable.
 *
 * @param entries each has its repetition level in the high half, and its definition level in the low half
 * @param definition the definition level of the entries that have a value
 * @param depth the number of lists around the node
 */
@SuppressWarnings("ArrayRecordComponent") // never modified
record Levels(int[] entries, int definition, int depth) {
    /** Returns the levels of the rows themselves. */
    static Levels ofRows(int count) {
        return new Levels(new int[count], 0, 0);
    }

    static int entry(int repetition, int definition) {
        return repetition << Short.SIZE | definition;
    }

    static int repetitionOf(int entry) {
        return entry >>> Short.SIZE;
    }

    static int definitionOf(int entry) {
        return (char) entry;
    }

    /** Returns the levels of an optional field, which has a value or null for each value of this node. */
    Levels ofOptional(FieldValues field) {
        int[] below = new int[entries.length];
        int index = 0;
        for (int i = 0; i < below.length; i++) {
            below[i] = entries[i];
            if (definitionOf(entries[i]) == definition) {
                below[i] += field.isNull(index++) ? 0 : 1;
            }
        }
        return new Levels(below, definition + 1, depth);
    }

    /** Returns the levels of the elements of such a field of lists, which have a number of elements in all. */
    Levels ofElements(FieldValues lists, int elements) {
        int[] below = new int[entries.length + elements];
        int count = 0;
        int index = 0;
        for (int entry : entries) {
            if (definitionOf(entry) < definition) {
                below[count++] = entry;
                continue;
            }
            int size = lists.listSize(index);
            below[count++] = entry + (lists.isNull(index++) ? 0 : size == 0 ? 1 : 2);
            for (int element = 1; element < size; element++) {
                below[count++] = entry(depth + 1, definition + 2);
            }
        }
        return new Levels(Arrays.copyOf(below, count), definition + 2, depth + 1);
    }
}
