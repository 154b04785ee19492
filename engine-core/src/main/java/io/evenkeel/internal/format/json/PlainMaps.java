package io.evenkeel.internal.format.json;

import io.evenkeel.internal.format.text.LinesAhead;
import io.evenkeel.internal.format.text.ValueSpelling;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads maps from strings to single values out of objects that {@link PlainValues} has validated. Creating a parser takes longer than
 * reading a small map. Confined to one thread.
 */
final class PlainMaps {
    private final ValueReader.OfScalar values;

    private PlainMaps(ValueReader.OfScalar values) {
        this.values = values;
    }

    /** Returns null unless a reader is one of such maps. */
    static @Nullable PlainMaps of(ValueReader reader) {
        return reader instanceof ValueReader.OfMap map
                        && map.keys() instanceof ValueReader.OfScalar keys
                        && keys.plain() == String.class
                        && map.values() instanceof ValueReader.OfScalar values
                ? new PlainMaps(values)
                : null;
    }

    /**
     * Returns the map that starts at an offset, or null if the parser has to read it.
     *
     * @param isWanted false if the values are only validated, and the map stays empty
     */
    @Nullable
    Map<String, @Nullable Object> read(LinesAhead lines, int start, boolean isWanted) throws BadValueException {
        byte[] bytes = lines.bytes();
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        int name = PlainValues.behindBlanks(bytes, start + 1);
        while (bytes[name] != '}') {
            int nameEnd = PlainValues.scalar(lines, name);
            int first = PlainValues.behindBlanks(bytes, PlainValues.behindBlanks(bytes, nameEnd) + 1);
            int end = PlainValues.scalar(lines, first);
            if (end == PlainValues.UNUSUAL || !isPlain(bytes[first])) {
                return null;
            }
            Object value = (isWanted || values.plain() != String.class) ? value(bytes, first, end) : null;
            if (isWanted) {
                map.put(PlainValues.text(bytes, name + 1, nameEnd - name - 2), value);
            }
            int mark = PlainValues.behindBlanks(bytes, end);
            name = bytes[mark] == ',' ? PlainValues.behindBlanks(bytes, mark + 1) : mark;
        }
        return Collections.unmodifiableMap(map);
    }

    /** A string needs quotes, and a number in quotes a check of its decimal mark. */
    private boolean isPlain(byte first) {
        return values.plain() == String.class
                ? (first == '"' || first == 'n')
                : (first != '"' || !ValueSpelling.isNumber(values.plain()));
    }

    private @Nullable Object value(byte[] bytes, int start, int end) throws BadValueException {
        int quote = bytes[start] == '"' ? 1 : 0;
        String text = bytes[start] == 'n' ? null : PlainValues.text(bytes, start + quote, end - start - 2 * quote);
        return values.plain() == String.class ? text : values.ofText(text, "");
    }
}
