package io.evenkeel.internal.format.file;

import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A partition column, whose value is in the path of a file, as Hive and Spark write it:
 * {@code sales/dt=2026-12-01/part-0.csv}. Immutable.
 *
 * @param value of all rows of the file; null for {@code __HIVE_DEFAULT_PARTITION__}
 */
public record PathColumn(String name, @Nullable String value) implements Serializable {

    static final String NOTHING = "__HIVE_DEFAULT_PARTITION__";

    /** Parses a directory name; returns empty if it is not a partition directory. */
    static Optional<PathColumn> of(String directory) {
        int equals = directory.indexOf('=');
        if (equals < 1) {
            return Optional.empty();
        }
        String value = directory.substring(equals + 1);
        return Optional.of(new PathColumn(
                unescaped(directory.substring(0, equals)), value.equals(NOTHING) ? null : unescaped(value)));
    }

    /** A percent sign with two digits stands for a byte of the text; others stand for themselves. */
    private static String unescaped(String text) {
        if (text.indexOf('%') < 0) {
            return text;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < text.length(); ) {
            int high = i + 2 < text.length() ? Character.digit(text.charAt(i + 1), 16) : -1;
            int low = i + 2 < text.length() ? Character.digit(text.charAt(i + 2), 16) : -1;
            if (text.charAt(i) == '%' && high >= 0 && low >= 0) {
                bytes.write(high << 4 | low);
                i += 3;
            } else {
                int letter = text.codePointAt(i);
                bytes.writeBytes(Character.toString(letter).getBytes(StandardCharsets.UTF_8));
                i += Character.charCount(letter);
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns the form used in paths, without escapes. */
    @Override
    public String toString() {
        return name + "=" + (value == null ? NOTHING : value);
    }
}
