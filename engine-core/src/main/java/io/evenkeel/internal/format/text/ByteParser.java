package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.scan.WordParser;
import io.evenkeel.internal.record.ScalarType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Parses the common values of one class and {@link ValueSpelling} from their bytes. The general parsers take much longer,
 * because they try notations in turn, by regular expressions and exceptions. They define the result, and get all values that
 * this parser declines. Confined to one thread.
 */
public interface ByteParser extends WordParser {
    /** Returns the value of some bytes, or null if a general parser has to decide. */
    @Nullable
    Object value(byte[] bytes, int start, int length);

    /** Does the same for a string. */
    default @Nullable Object value(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return value(bytes, 0, bytes.length);
    }

    /** Returns null if a class has no such parser. */
    static @Nullable ByteParser of(Class<?> type, ValueSpelling spelling) {
        if (ValueSpelling.hasDate(type)) {
            return new TimeParser(type, spelling);
        }
        return ScalarType.of(type)
                .filter(kind -> WordText.isNumber(kind) && kind != ScalarType.BIG_INTEGER)
                .map(kind -> new NumberParser(kind, spelling))
                .orElse(null);
    }
}
