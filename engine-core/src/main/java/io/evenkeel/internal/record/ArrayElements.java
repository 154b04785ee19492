package io.evenkeel.internal.record;

import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** Reads and writes the elements of any array. On JDK 17, each access by {@link Array} is a native call. Stateless. */
public final class ArrayElements {
    private ArrayElements() {}

    /** Works like {@link Array#get}. */
    public static @Nullable Object get(Object array, int index) {
        if (array instanceof Object[] objects) {
            return objects[index];
        } else if (array instanceof double[] numbers) {
            return numbers[index];
        } else if (array instanceof float[] numbers) {
            return numbers[index];
        } else if (array instanceof long[] numbers) {
            return numbers[index];
        } else if (array instanceof int[] numbers) {
            return numbers[index];
        }
        return Array.get(array, index);
    }

    /** Works like {@link Array#set}, for a value of the element type. */
    static void set(Object array, int index, @Nullable Object value) {
        if (array instanceof Object[] objects) {
            objects[index] = value;
        } else if (array instanceof double[] numbers && value instanceof Double number) {
            numbers[index] = number;
        } else if (array instanceof float[] numbers && value instanceof Float number) {
            numbers[index] = number;
        } else if (array instanceof long[] numbers && value instanceof Long number) {
            numbers[index] = number;
        } else if (array instanceof int[] numbers && value instanceof Integer number) {
            numbers[index] = number;
        } else {
            Array.set(array, index, value);
        }
    }
}
