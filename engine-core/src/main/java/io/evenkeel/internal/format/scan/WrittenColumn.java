package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.lambda.Primitives;
import io.evenkeel.internal.vector.ValueColumn;
import org.jspecify.annotations.Nullable;

/**
 * Reads one component of many rows from values that are written as text. Plain numbers come straight from their bytes; for all else
 * the reader is asked, once for equal bytes. Confined to one thread.
 */
public final class WrittenColumn {

    /** Which numbers mean in a file what they mean in Java. */
    public enum Numbers {
        NONE,
        WHOLE,
        WITH_POINT
    }

    private final Slices slices;
    private final ValueMaker maker;
    private final Class<?> type;
    private final Class<?> box;
    private final Numbers numbers;
    private final boolean mayHavePoint;
    private final SliceValues values;

    /** Takes what {@link SliceValues} takes. */
    public WrittenColumn(Slices slices, ValueMaker maker, Class<?> type, int columns, Numbers numbers) {
        this.slices = slices;
        this.maker = maker;
        this.type = type;
        this.box = Primitives.box(type);
        this.numbers = box == Integer.class || box == Long.class || box == Double.class ? numbers : Numbers.NONE;
        this.mayHavePoint = box == Double.class && numbers == Numbers.WITH_POINT;
        this.values = new SliceValues(slices, this.numbers == Numbers.NONE ? maker : this::boxed, type, columns);
    }

    /**
     * Whether slices are to be the bare text of their values, or {@link Slices#ABSENT} where the reader has to be asked. If not,
     * they have all that tells values apart, such as quotes.
     */
    public boolean wantsBare(Object column) {
        return column instanceof ValueColumn objects ? objects.takesBytes() : numbers != Numbers.NONE;
    }

    /** Reads so many rows into a column, from a place on; gives how many came before one that was refused. */
    public int read(Object column, int at, int count) {
        if (column instanceof ValueColumn objects) {
            return objects.takesBytes() ? values.addTexts(objects, count) : values.addTo(objects, count);
        }
        int from = mayHavePoint ? ShortNumbers.doublesOfWords(slices, count, (double[]) column, at) : 0;
        return numbers == Numbers.NONE ? values.setIn(column, at, count) : readNumbers(column, at, from, count);
    }

    /** The same for values that nobody wants; some may be put into the column. */
    public int check(Object column, int at, int count) {
        return type.isPrimitive() && numbers != Numbers.NONE
                ? readNumbers(column, at, ShortNumbers.check(slices, 0, count, mayHavePoint), count)
                : values.check(count);
    }

    private int readNumbers(Object column, int at, int from, int count) {
        int row = from;
        while (row < count) {
            row = readShort(column, at, row, count);
            if (row < count) {
                Object value = boxed(row);
                if (value == ValueMaker.REFUSED) {
                    break;
                }
                OpenRecords.set(column, at + row++, value);
            }
        }
        return row;
    }

    private int readShort(Object column, int at, int from, int to) {
        if (column instanceof int[] ints) {
            return ShortNumbers.ints(slices, from, to, ints, at);
        } else if (column instanceof long[] longs) {
            return ShortNumbers.longs(slices, from, to, longs, at);
        }
        return mayHavePoint ? ShortNumbers.doubles(slices, from, to, (double[]) column, at) : from;
    }

    private @Nullable Object boxed(int row) {
        int start = slices.starts()[row];
        int length = Math.max(0, slices.lengths()[row]);
        if (box == Double.class) {
            double number = PlainNumbers.decimal(slices.bytes(), start, length, mayHavePoint);
            return Double.isNaN(number) ? maker.make(row) : Double.valueOf(number);
        }
        long number = PlainNumbers.whole(slices.bytes(), start, length);
        if (box == Long.class) {
            return number == PlainNumbers.NO_WHOLE ? maker.make(row) : Long.valueOf(number);
        }
        return number == (int) number ? Integer.valueOf((int) number) : maker.make(row);
    }
}
