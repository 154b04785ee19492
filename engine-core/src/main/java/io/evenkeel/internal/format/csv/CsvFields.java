package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.format.scan.PlainNumbers;
import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.format.text.LineDecoder;
import io.evenkeel.internal.format.text.MalformedLineException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of a row's fields, whose strings are decoded on demand. Reused for each row. Confined to the parser's
 * thread.
 */
final class CsvFields {

    /** Without quotes. */
    static final byte PLAIN = 0;

    /** In quotes, which are excluded. */
    static final byte QUOTED = 1;

    /** A quoted field that contains doubled quotes. */
    static final byte DOUBLED = 2;

    /** In quotes, with escape characters. */
    static final byte ESCAPED = 3;

    /** Without quotes, with escape characters. */
    static final byte ESCAPED_PLAIN = 4;

    private final LineDecoder decoder;
    private final CsvMarks marks;
    private final String[] nullWords;

    private final boolean hasNumberForNothing;

    /** Whether fields with other characters than ASCII are strings in UTF-8, and none of them is a word for null. */
    private final boolean copiesUtf8;

    /** The constant values of some fields, by index. */
    private Map<Integer, Optional<String>> fixed = Map.of();

    private int count;
    private int[] starts = new int[16];
    private int[] lengths = new int[16];
    private byte[] kinds = new byte[16];

    /**
     * Creates the fields for one dialect.
     *
     * @param nullWords the unquoted fields that are null, besides empty ones
     */
    CsvFields(LineDecoder decoder, CsvMarks marks, Set<String> nullWords) {
        this.decoder = decoder;
        this.marks = marks;
        this.nullWords = nullWords.stream().filter(word -> !word.isEmpty()).toArray(String[]::new);
        this.copiesUtf8 =
                decoder.isUtf8() && nullWords.stream().allMatch(StandardCharsets.US_ASCII.newEncoder()::canEncode);
        this.hasNumberForNothing =
                nullWords.stream().anyMatch(word -> word.matches("[-0-9., \\p{Sc}]*[0-9.][-0-9., \\p{Sc}]*"));
    }

    /** Overrides some fields with constant values. */
    void fix(Map<Integer, Optional<String>> texts) {
        fixed = texts;
    }

    void clear() {
        count = 0;
    }

    int count() {
        return count;
    }

    /** Adds the next field, by its offset in the row. */
    void add(int start, int length, byte kind) {
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            lengths = Arrays.copyOf(lengths, 2 * count);
            kinds = Arrays.copyOf(kinds, 2 * count);
        }
        starts[count] = start;
        lengths[count] = length;
        kinds[count] = kind;
        count++;
    }

    /** Sets one field, and forgets all others. */
    void setOnly(int field, int start, int length, byte kind) {
        if (field >= starts.length) {
            starts = new int[2 * field];
            lengths = new int[2 * field];
            kinds = new byte[2 * field];
        }
        starts[field] = start;
        lengths[field] = length;
        kinds[field] = kind;
        count = field + 1;
    }

    /** Returns whether a field is overridden with a constant. */
    boolean isFixed(int field) {
        return !fixed.isEmpty() && fixed.containsKey(field);
    }

    /** Returns whether a null word may be a number. */
    boolean hasNumberForNothing() {
        return hasNumberForNothing;
    }

    /** Returns a field's offset in the row. */
    int start(int field) {
        return starts[field];
    }

    boolean isQuoted(int field) {
        return kinds[field] == QUOTED || kinds[field] == DOUBLED || kinds[field] == ESCAPED;
    }

    /** Returns whether a field is not empty and its bytes are its literal text. */
    boolean isPlain(int field) {
        return field >= 0 && field < count && kinds[field] <= QUOTED && lengths[field] > 0 && !isFixed(field);
    }

    /** Returns a plain field as an integer, or {@link PlainNumbers#NO_WHOLE}. */
    long whole(int field, byte[] bytes, int row) {
        return hasNumberForNothing
                ? PlainNumbers.NO_WHOLE
                : PlainNumbers.whole(bytes, row + starts[field], lengths[field]);
    }

    /** Returns a plain field as a number, or NaN. */
    double decimal(int field, byte[] bytes, int row, boolean mayHavePoint) {
        return hasNumberForNothing
                ? Double.NaN
                : PlainNumbers.decimal(bytes, row + starts[field], lengths[field], mayHavePoint);
    }

    /** Returns the cached value for a plain field's bytes, or null. */
    @Nullable
    Object seen(int field, byte[] bytes, int row, ValueCache cache) {
        return cache.find(bytes, row + starts[field], lengths[field], kinds[field] == QUOTED) ? cache.value() : null;
    }

    /** Returns the number of fields so far whose malformed bytes were replaced or preserved. */
    long repaired() {
        return decoder.repairedLines();
    }

    /**
     * Returns a field's string; null if it is missing, or is unquoted and empty or a null word.
     *
     * @param row the offset of the row in the bytes
     */
    @Nullable
    String text(int field, byte[] bytes, int row) throws MalformedLineException {
        if (!fixed.isEmpty() && fixed.containsKey(field)) {
            return fixed.getOrDefault(field, Optional.empty()).orElse(null);
        }
        if (field >= count) {
            return null;
        }
        int start = row + starts[field];
        int length = lengths[field];
        byte kind = kinds[field];
        if ((kind == PLAIN || kind == ESCAPED_PLAIN) && (length == 0 || isNothing(bytes, start, length))) {
            return null;
        }
        if (kind == PLAIN || kind == QUOTED) {
            String text = decoder.decode(bytes, start, length);
            return kind == PLAIN && isNullWord(text) ? null : text;
        }
        byte[] plain = CsvEscapes.remove(bytes, start, length, isQuoted(field), marks);
        return decoder.decode(plain, 0, plain.length);
    }

    /** Marks those fields as absent that may be null, or whose bytes need decoding. */
    void markNothing(Slices texts, int rows) {
        byte[] bytes = texts.bytes();
        for (int row = 0; row < rows; row++) {
            int start = texts.starts()[row];
            int length = texts.lengths()[row];
            if (length == 0
                    || isNothing(bytes, start, length)
                    || mayBeNullWord(bytes[start], length)
                    || !(copiesUtf8 || Utf8Strings.isAscii(bytes, start, start + length))) {
                texts.lengths()[row] = Slices.ABSENT;
            }
        }
    }

    /** Returns whether a string is one of the words for null. */
    boolean isNullWord(String text) {
        for (String word : nullWords) {
            if (word.equals(text)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a field with this text is unquoted, and a word for null once white space around it is removed.
     */
    boolean isPaddedNullWord(int field, String text) {
        return nullWords.length > 0
                && field >= 0
                && field < count
                && !isFixed(field)
                && !isQuoted(field)
                && isNullWord(text.strip());
    }

    private boolean mayBeNullWord(byte first, int length) {
        for (String word : nullWords) {
            if (length == word.length() && first == word.charAt(0)) {
                return true;
            }
        }
        return false;
    }

    /** Databases write {@code \N} for null. */
    private static boolean isNothing(byte[] bytes, int start, int length) {
        return length == 2 && bytes[start] == '\\' && bytes[start + 1] == 'N';
    }
}
