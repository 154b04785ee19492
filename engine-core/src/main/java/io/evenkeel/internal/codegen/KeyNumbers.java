package io.evenkeel.internal.codegen;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * Packs the words of the columns that a pure key function reads into one number. Equal numbers mean equal keys, so the
 * function is called once per number. Equal keys may have different numbers. Immutable.
 */
public final class KeyNumbers {

    /** A number of at most this many bits is small enough to memoise any key for. */
    public static final int FEW_BITS = 21;

    /** The spare bits of a column, so that it can grow before the numbering has to change. */
    private static final int BITS_TO_GROW = 3;

    private final List<Part> parts;
    private final int bits;

    /**
     * One column, and the bit field that holds its word.
     *
     * @param base the first of the consecutive words that their low bits distinguish
     */
    private record Part(int component, Class<?> type, long base, int bits, int shift, Dictionary dictionary) {

        long mask() {
            return bits == Long.SIZE ? -1 : (1L << bits) - 1;
        }

        boolean fits(Vector column, int rows) {
            return column.dictionary() == dictionary && bitsOf(column, type, base, rows) <= bits;
        }
    }

    private KeyNumbers(List<Part> parts, int bits) {
        this.parts = parts;
        this.bits = bits;
    }

    /**
     * Returns a numbering for some columns; empty if they need more than {@code maxBits} or hold mostly distinct objects. It has spare
     * bits if they fit.
     */
    public static Optional<KeyNumbers> of(BitSet components, RowForm form, Vector[] columns, int rows, int maxBits) {
        return within(components, form, columns, rows, maxBits, false);
    }

    /**
     * Does the same with only the bits for the range of each column, as for the dates of one month. Later batches may
     * exceed it.
     */
    public static Optional<KeyNumbers> ofRanges(
            BitSet components, RowForm form, Vector[] columns, int rows, int maxBits) {
        return within(components, form, columns, rows, maxBits, true);
    }

    private static Optional<KeyNumbers> within(
            BitSet components, RowForm form, Vector[] columns, int rows, int maxBits, boolean usesRanges) {
        return pack(components, form, columns, rows, KeyNumbers::withRoom, usesRanges)
                .filter(numbers -> numbers.bits <= maxBits)
                .or(() -> pack(components, form, columns, rows, bits -> bits, usesRanges)
                        .filter(numbers -> numbers.bits <= maxBits));
    }

    private static Optional<KeyNumbers> pack(
            BitSet components, RowForm form, Vector[] columns, int rows, IntUnaryOperator padded, boolean usesRanges) {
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
            long min = usesRanges && type.isPrimitive() ? min(column, rows) : 0;
            int needed = bitsOf(column, type, min, rows);
            int bits = Math.min(widthOf(type), padded.applyAsInt(needed));
            long base = min != 0 && bits > needed ? min - (1L << needed) : min;
            parts.add(new Part(component, type, base, bits, shift, column.dictionary()));
            shift += bits;
        }
        return Optional.of(new KeyNumbers(parts, shift));
    }

    /** Adds spare bits, unless that alone would exceed {@link #FEW_BITS}. */
    private static int withRoom(int bits) {
        return bits > FEW_BITS ? bits + BITS_TO_GROW : Math.max(bits, Math.min(bits + BITS_TO_GROW, FEW_BITS - 1));
    }

    /** Returns the number of low bits that distinguish the words of a column. */
    private static int bitsOf(Vector column, Class<?> type, long base, int rows) {
        long all = type.isPrimitive()
                ? column.isConstant() ? column.get(0) - base : union(column.words(rows), base, rows)
                : column.dictionary().size();
        return Math.min(widthOf(type), Long.SIZE - Long.numberOfLeadingZeros(all));
    }

    private static long min(Vector column, int rows) {
        return column.isConstant()
                ? column.get(0)
                : Arrays.stream(column.words(rows), 0, rows).min().orElse(0);
    }

    private static long union(long[] words, long base, int rows) {
        long all = 0;
        for (int row = 0; row < rows; row++) {
            all |= words[row] - base;
        }
        return all;
    }

    private static int widthOf(Class<?> type) {
        return type == boolean.class
                ? 1
                : type.isPrimitive() ? Byte.SIZE * PrimitiveKind.of(type).width() : Integer.SIZE;
    }

    /** Returns whether the numbering also applies to these vectors. */
    public boolean fits(Vector[] columns, int rows) {
        for (Part part : parts) {
            if (!part.fits(columns[part.component()], rows)) {
                return false;
            }
        }
        return true;
    }

    /** Returns how many low bits of a number are used. */
    public int bits() {
        return bits;
    }

    /** Computes the numbers of the rows at some positions. */
    public void number(Vector[] columns, int[] positions, int count, long[] into) {
        Arrays.fill(into, 0, count, constantBits(columns));
        for (Part part : parts) {
            Vector column = columns[part.component()];
            if (!column.isConstant()) {
                add(column, part, positions, count, into);
            }
        }
    }

    /** Computes the numbers of the first rows. */
    public void number(Vector[] columns, int count, long[] into) {
        Arrays.fill(into, 0, count, constantBits(columns));
        for (Part part : parts) {
            Vector column = columns[part.component()];
            if (!column.isConstant()) {
                add(column.words(count), part, count, into);
            }
        }
    }

    private long constantBits(Vector[] columns) {
        long number = 0;
        for (Part part : parts) {
            Vector column = columns[part.component()];
            number |= column.isConstant() ? (column.get(0) & part.mask()) << part.shift() : 0;
        }
        return number;
    }

    private static void add(long[] words, Part part, int count, long[] into) {
        int shift = part.shift();
        long mask = part.mask();
        for (int row = 0; row < count; row++) {
            into[row] |= (words[row] & mask) << shift;
        }
    }

    private static void add(Vector column, Part part, int[] positions, int count, long[] into) {
        int shift = part.shift();
        long mask = part.mask();
        for (int row = 0; row < count; row++) {
            into[row] |= (column.get(positions[row]) & mask) << shift;
        }
    }
}
