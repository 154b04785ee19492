package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.scan.ComponentWriter;
import io.evenkeel.internal.format.text.LinesAhead;
import io.evenkeel.internal.vector.Words;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offsets of component values in a batch of lines. It stops before the first line that needs the full parser:
 * one with values that are not {@link PlainValues}, or with two fields for one component. Reused for each batch.
 * Confined to one thread.
 */
final class PlainLines {

    /** Objects that are used as maps have new names on each line. */
    private static final int MOST_GAPS = 1_000;

    /** The component index that marks the end of the object. */
    private static final int END = -2;

    /**
     * The bytes before a value, such as {@code , "id":}, or after the last. Most lines repeat the previous line's gaps.
     */
    private static final class Gap {

        private final int length;
        private final long[] words;
        private final long lastMask;
        private final int component;

        /** The gap that followed this one's value last time. */
        private @Nullable Gap next;

        Gap(byte[] bytes, int start, int length, int component) {
            this.length = length;
            this.component = component;
            this.words = new long[length / Long.BYTES + 1];
            this.lastMask = ~(-1L << (Byte.SIZE * (length % Long.BYTES)));
            Arrays.setAll(words, i -> Words.get(bytes, start + Long.BYTES * i));
        }

        boolean standsAt(byte[] bytes, int start) {
            int at = start;
            int last = words.length - 1;
            for (int i = 0; i < last; i++, at += Long.BYTES) {
                if (Words.get(bytes, at) != words[i]) {
                    return false;
                }
            }
            return ((Words.get(bytes, at) ^ words[last]) & lastMask) == 0;
        }
    }

    private final RecordReader record;
    private final Gap beginning = new Gap(new byte[Long.BYTES], 0, 0, END);
    private final Map<String, Gap> gaps = new HashMap<>();
    private final FoundValues[] values;
    private final int[] starts;

    /** Whether the objects are lines, and not nested in others. */
    private final boolean isLine;

    /**
     * Creates a finder for at most {@code most} lines at a time, of one file.
     *
     * @param columns returns the writer of a component, which indicates whether it is split
     */
    PlainLines(RecordReader record, IntFunction<ComponentWriter> columns, int most, boolean isLine) {
        this.record = record;
        this.isLine = isLine;
        this.values = new FoundValues[record.components()];
        this.starts = new int[most + 1];
        Arrays.setAll(values, component -> new FoundValues(record.reader(component), columns.apply(component), most));
    }

    /** Finds at most {@code most} lines, and returns their number. */
    int find(LinesAhead lines, int most) {
        clear(lines, most);
        starts[0] = lines.from();
        int row = 0;
        for (; row < most && starts[row] < lines.end(); row++) {
            starts[row + 1] = object(lines, starts[row], row);
            if (starts[row + 1] == PlainValues.UNUSUAL) {
                break;
            }
        }
        return row;
    }

    void clear(LinesAhead lines, int most) {
        for (FoundValues some : values) {
            some.clear(lines, most);
        }
    }

    /** Finds the fields of an object, and returns the offset after it, or after its line. */
    int object(LinesAhead lines, int from, int row) {
        byte[] bytes = lines.bytes();
        Gap before = beginning;
        int at = from;
        while (at != PlainValues.UNUSUAL) {
            Gap gap = before.next;
            if (gap == null || !gap.standsAt(bytes, at)) {
                gap = gapAt(lines, at, before == beginning);
                if (gap == null) {
                    break;
                }
                before.next = gap;
            }
            if (gap.component == END) {
                return at + gap.length;
            }
            int start = PlainValues.behindBlanks(bytes, at + gap.length);
            at = gap.component < 0 ? PlainValues.any(lines, start, 0) : values[gap.component].take(lines, start, row);
            before = gap;
        }
        return PlainValues.UNUSUAL;
    }

    private @Nullable Gap gapAt(LinesAhead lines, int start, boolean isFirst) {
        byte[] bytes = lines.bytes();
        int mark = PlainValues.behindBlanks(bytes, start);
        boolean isLast = !isFirst && bytes[mark] == '}';
        if (!isLast && bytes[mark] != (isFirst ? '{' : ',')) {
            return null;
        }
        int name = PlainValues.behindBlanks(bytes, mark + 1);
        int end = !isLast ? PlainValues.behindName(lines, name) : isLine ? behindLine(bytes, name) : mark + 1;
        if (end == PlainValues.UNUSUAL || end - start > PlainValues.MOST_BYTES) {
            return null;
        }
        String written = new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
        Gap gap = gaps.get(written);
        if (gap == null && gaps.size() < MOST_GAPS) {
            String field =
                    isLast ? null : PlainValues.text(bytes, name + 1, start + written.lastIndexOf('"') - name - 1);
            if (field != null && record.isNew(field)) {
                return null;
            }
            gap = new Gap(bytes, start, end - start, field == null ? END : record.componentOf(field));
            gaps.put(written, gap);
        }
        return gap;
    }

    private static int behindLine(byte[] bytes, int start) {
        int at = bytes[start] == '\r' ? start + 1 : start;
        return bytes[at] == '\n' ? at + 1 : PlainValues.UNUSUAL;
    }

    /** Returns the start offset of a line, or the end of the last one. */
    int start(int row) {
        return starts[row];
    }

    FoundValues values(int component) {
        return values[component];
    }
}
