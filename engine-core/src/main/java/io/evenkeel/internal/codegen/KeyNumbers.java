package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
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

    /** The spare bits of a column, so that it can grow before the numbering has to change. */
    private static final int BITS_TO_GROW = 3;

    private final List<Part> parts;
    private final int bits;

    /** One component, and where in the number its value stands. */
    private record Part(int component, Class<?> type, int bits, int shift, Dictionary dictionary) {

        boolean fits(Vector column, int rows) {
            return column.dictionary() == dictionary && bitsOf(column, type, rows) <= bits;
        }
    }

    private KeyNumbers(List<Part> parts, int bits) {
        this.parts = parts;
        this.bits = bits;
    }

    /** Numbers for the values of some components in these columns; none if they don't fit into a long. */
    public static Optional<KeyNumbers> of(BitSet components, RowForm form, Vector[] columns, int rows) {
        Class<?>[] types = form.types();
        List<Part> parts = new ArrayList<>();
        int shift = 0;
        for (int component = components.nextSetBit(0);
                component >= 0;
                component = components.nextSetBit(component + 1)) {
            Vector column = columns[component];
            if (column.dictionary().isFlat()) {
                return Optional.empty();
            }
            Class<?> type = types[component];
            int bits = Math.min(widthOf(type), withRoom(bitsOf(column, type, rows)));
            parts.add(new Part(component, type, bits, shift, column.dictionary()));
            shift += bits;
        }
        return shift <= Long.SIZE ? Optional.of(new KeyNumbers(parts, shift)) : Optional.empty();
    }

    /** Room to grow does not make numbers too many for an array. */
    private static int withRoom(int bits) {
        return bits > FEW_BITS ? bits + BITS_TO_GROW : Math.max(bits, Math.min(bits + BITS_TO_GROW, FEW_BITS - 1));
    }

    /** Returns the number of low bits that tell the words of a column apart. */
    private static int bitsOf(Vector column, Class<?> type, int rows) {
        long all = type.isPrimitive()
                ? union(column.words(rows), rows)
                : column.dictionary().size();
        return Math.min(widthOf(type), Long.SIZE - Long.numberOfLeadingZeros(all));
    }

    private static long union(long[] words, int rows) {
        long all = 0;
        for (int row = 0; row < rows; row++) {
            all |= words[row];
        }
        return all;
    }

    private static int widthOf(Class<?> type) {
        return type == boolean.class
                ? 1
                : type.isPrimitive() ? Byte.SIZE * PrimitiveKind.of(type).width() : Integer.SIZE;
    }

    /** Whether the values of these columns have such numbers too. */
    public boolean fits(Vector[] columns, int rows) {
        for (Part part : parts) {
            if (!part.fits(columns[part.component()], rows)) {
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
    public void number(Vector[] columns, int[] places, int count, long[] into) {
        Arrays.fill(into, 0, count, 0);
        for (Part part : parts) {
            add(columns[part.component()], part, places, count, into);
        }
    }

    private static void add(Vector column, Part part, int[] places, int count, long[] into) {
        int shift = part.shift();
        long mask = part.bits() == Long.SIZE ? -1 : (1L << part.bits()) - 1;
        for (int row = 0; row < count; row++) {
            into[row] |= (column.get(places[row]) & mask) << shift;
        }
    }
}
