package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.LinesAhead;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The offsets of one component's values, or of its lists' elements, in a batch of lines. Confined to one thread. */
final class FoundValues {
    private final Slices slices;
    private final boolean isScalar;

    /** Whether lists have child vectors. Their syntax is then checked when their elements are found. */
    private final boolean hasElements;

    /** Finds the fields of nested rows that are split; null for other values. */
    private final @Nullable PlainLines nested;

    FoundValues(ValueReader reader, ComponentWriter column, int most) {
        this.slices = new Slices(most);
        this.isScalar = InferredValue.unchecked(reader) instanceof ValueReader.OfScalar;
        this.hasElements = column.list() != null;
        this.nested = column.isNested()
                ? new PlainLines(((ValueReader.OfRow) reader).reader(), column::property, most, false)
                : null;
    }

    /** Marks the first {@code most} values as absent. */
    void clear(LinesAhead lines, int most) {
        slices.pointInto(lines.bytes());
        Arrays.fill(slices.starts(), 0, most, lines.from());
        Arrays.fill(slices.lengths(), 0, most, Slices.ABSENT);
        if (nested != null) {
            nested.clear(lines, most);
        }
    }

    /** Records the value that starts at an offset, and returns its end. A second one for the same row is unusual. */
    int take(LinesAhead lines, int start, int row) {
        if (slices.lengths()[row] != Slices.ABSENT) {
            return PlainValues.UNUSUAL;
        }
        int end = isScalar ? PlainValues.scalar(lines, start) : any(lines, start, row);
        slices.starts()[row] = start;
        slices.lengths()[row] = end - start;
        return end;
    }

    private int any(LinesAhead lines, int start, int row) {
        byte[] bytes = lines.bytes();
        if (hasElements && bytes[start] == '[') {
            return PlainValues.uncheckedList(lines, start);
        }
        boolean hasFields = bytes[start] == '{' && bytes[PlainValues.behindBlanks(bytes, start + 1)] != '}';
        return nested != null && hasFields ? nested.object(lines, start, row) : PlainValues.any(lines, start, 0);
    }

    /** Returns the values as they are written. */
    Slices slices() {
        return slices;
    }

    /** Returns whether a value is missing or null. */
    boolean isNull(int row) {
        return slices.lengths()[row] == Slices.ABSENT || first(row) == 'n';
    }

    /** Returns the first byte of a value. */
    byte first(int row) {
        return slices.bytes()[slices.starts()[row]];
    }

    PlainLines nested() {
        return Objects.requireNonNull(nested);
    }
}
