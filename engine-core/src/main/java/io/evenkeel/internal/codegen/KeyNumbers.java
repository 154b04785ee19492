package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.ValueColumn;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Numbers for keys that are made of some components alone. A number says which values these have, as the columns of one block
 * write them: equal numbers are equal keys, and a key is made once for each. Equal keys may have several numbers. Immutable.
 */
public final class KeyNumbers {

    /** Numbers of so few bits may be places in an array. */
    public static final int FEW_BITS = 21;

    /** So many values more may come where a dictionary still takes some, before others numbers are needed. */
    private static final int BITS_TO_GROW = 3;

    private final List<Part> parts;
    private final int bits;

    /** One component, and where in the number its value stands. */
    private record Part(int component, int bits, int shift, Optional<Dictionary> dictionary) {

        boolean fits(Object column) {
            return column instanceof ValueColumn values
                    ? dictionary.isPresent()
                            && dictionary.get() == values.dictionary()
                            && values.hasCodes()
                            && bitsOf(dictionary.get().size()) <= bits
                    : dictionary.isEmpty() && bitsOfValues(column) <= bits;
        }
    }

    private KeyNumbers(List<Part> parts, int bits) {
        this.parts = parts;
        this.bits = bits;
    }

    /** Numbers for the values of some components in these columns; none if they don't fit into a long. */
    public static Optional<KeyNumbers> of(BitSet components, Object[] columns) {
        List<Part> parts = new ArrayList<>();
        int shift = 0;
        for (int component = components.nextSetBit(0);
                component >= 0;
                component = components.nextSetBit(component + 1)) {
            Optional<Dictionary> dictionary = Optional.empty();
            int bits;
            if (columns[component] instanceof ValueColumn values) {
                if (!values.hasCodes()) {
                    return Optional.empty();
                }
                dictionary = Optional.of(values.dictionary());
                bits = bitsOf(values.dictionary().size());
                bits = values.dictionary().isWorthwhile() ? withRoom(bits) : bits;
            } else {
                int most = bitsOf(columns[component].getClass().getComponentType());
                bits = Math.min(most, withRoom(bitsOfValues(columns[component])));
            }
            parts.add(new Part(component, bits, shift, dictionary));
            shift += bits;
        }
        return shift <= Long.SIZE ? Optional.of(new KeyNumbers(parts, shift)) : Optional.empty();
    }

    /** Room to grow does not make numbers too many for an array. */
    private static int withRoom(int bits) {
        return bits > FEW_BITS ? bits + BITS_TO_GROW : Math.max(bits, Math.min(bits + BITS_TO_GROW, FEW_BITS - 1));
    }

    private static int bitsOf(int values) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(values);
    }

    /** How many bits the whole numbers of a column have, from the lowest one on; all where one is below 0. */
    private static int bitsOfValues(Object column) {
        if (column instanceof int[] numbers) {
            int all = 0;
            for (int number : numbers) {
                all |= number;
            }
            return bitsOf(all);
        } else if (column instanceof long[] numbers) {
            long all = 0;
            for (long number : numbers) {
                all |= number;
            }
            return Long.SIZE - Long.numberOfLeadingZeros(all);
        }
        return bitsOf(column.getClass().getComponentType());
    }

    private static int bitsOf(Class<?> number) {
        if (number == boolean.class) {
            return 1;
        } else if (number == byte.class) {
            return Byte.SIZE;
        } else if (number == short.class || number == char.class) {
            return Short.SIZE;
        }
        return number == int.class || number == float.class ? Integer.SIZE : Long.SIZE;
    }

    /** Whether the values of these columns have such numbers too. */
    public boolean fits(Object[] columns) {
        for (Part part : parts) {
            if (!part.fits(columns[part.component()])) {
                return false;
            }
        }
        return true;
    }

    /** How many bits of a number are used, from the lowest one on. */
    public int bits() {
        return bits;
    }

    /** Puts the numbers of some rows into an array. */
    public void number(Object[] columns, int[] places, int count, long[] into) {
        Arrays.fill(into, 0, count, 0);
        for (Part part : parts) {
            add(columns[part.component()], part, places, count, into);
        }
    }

    private static void add(Object column, Part part, int[] places, int count, long[] into) {
        int shift = part.shift();
        if (column instanceof ValueColumn values) {
            values.addCodes(places, count, shift, into);
        } else if (column instanceof int[] numbers) {
            for (int row = 0; row < count; row++) {
                into[row] |= (numbers[places[row]] & 0xFFFFFFFFL) << shift;
            }
        } else {
            long mask = part.bits() == Long.SIZE ? -1 : (1L << part.bits()) - 1;
            for (int row = 0; row < count; row++) {
                into[row] |= (bits(column, places[row]) & mask) << shift;
            }
        }
    }

    private static long bits(Object column, int at) {
        if (column instanceof double[] numbers) {
            return Double.doubleToRawLongBits(numbers[at]);
        } else if (column instanceof float[] numbers) {
            return Float.floatToRawIntBits(numbers[at]);
        } else if (column instanceof boolean[] truths) {
            return truths[at] ? 1 : 0;
        }
        return Array.getLong(column, at);
    }
}
