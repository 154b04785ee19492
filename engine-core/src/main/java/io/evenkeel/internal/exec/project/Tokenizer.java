package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs {@link String#split} on bytes, for a pattern that matches one character or a run of such. Confined to the task's thread, except for {@link #split(String)}. */
public final class Tokenizer {
    private static final int ASCII = 128;

    /** These patterns match no character beyond ASCII. */
    private static final Pattern ONLY_ASCII = Pattern.compile("(\\p{ASCII}|\\\\[\\p{Punct}swdtn])\\+?");

    private final Pattern pattern;
    private final int limit;
    private final boolean matchesRuns;
    private final boolean takesAnyString;

    /** 1 for each byte that the pattern matches. */
    private final byte[] isSeparator = new byte[1 << Byte.SIZE];

    /** The end of each part of the current string, as if the pattern matched no runs. */
    private final int[] ends = new int[Batch.MAX_ROWS + 1];

    /** @param limit 0 to remove the empty strings at the end; not positive if the parts are added to a dictionary */
    public Tokenizer(Pattern pattern, int limit) {
        this.pattern = pattern;
        this.limit = limit;
        this.takesAnyString = ONLY_ASCII.matcher(pattern.pattern()).matches();
        boolean runs = false;
        for (int code = 0; code < ASCII; code++) {
            String character = Character.toString(code);
            isSeparator[code] = (byte) (pattern.matcher(character).matches() ? 1 : 0);
            runs |= pattern.matcher(character.repeat(2)).matches();
        }
        this.matchesRuns = runs;
    }

    /** Returns the instance for an operation on a split, whose last operand is the limit. */
    static Tokenizer of(Value.Expression call) {
        List<Value> operands = call.operands();
        return new Tokenizer((Pattern) ExpressionCompiler.literal(operands.get(1)), (int)
                ExpressionCompiler.literal(operands.get(operands.size() - 1)));
    }

    boolean isFor(Pattern other, int otherLimit) {
        return pattern.pattern().equals(other.pattern()) && limit == otherLimit;
    }

    /** Adds the parts of a string to a dictionary. Returns false, having added none, if they may be more than {@code max}. */
    boolean split(Dictionary strings, int id, int max, Dictionary into) {
        if (!takesAnyString && !strings.isAscii(id)) {
            List<String> parts = List.of(pattern.split((String) Objects.requireNonNull(strings.decode(id)), limit));
            if (parts.size() <= max) {
                parts.forEach(into::add);
            }
            return parts.size() <= max;
        }
        byte[] bytes = strings.array();
        int start = strings.start(id);
        int end = trimmedEnd(bytes, start, strings.start(id + 1));
        int count = end == start && strings.length(id) > 0 ? 0 : findEnds(bytes, start, end, max);
        for (int part = 0; part < count && count <= max; part++) {
            if (ends[part] > start || !matchesRuns || part == 0 || part == count - 1) {
                into.add(bytes, start, ends[part] - start);
            }
            start = ends[part] + 1;
        }
        return count <= max;
    }

    /** Returns the parts of a string. */
    public String[] split(String string) {
        byte[] bytes = asciiBytes(string);
        if (bytes == null) {
            return pattern.split(string, limit);
        }
        String[] parts = new String[(int) count(bytes, 0, bytes.length)];
        for (int part = 0, from = 0; part < parts.length; part++) {
            int end = part == limit - 1 ? bytes.length : skip(0, bytes, from, bytes.length);
            parts[part] = string.substring(from, end);
            from = matchesRuns ? skip(1, bytes, end + 1, bytes.length) : end + 1;
        }
        return parts;
    }

    /** Returns null if a string has other characters than ASCII. */
    static byte @Nullable [] asciiBytes(String string) {
        byte[] bytes = new byte[string.length()];
        int all = 0;
        for (int i = 0; i < bytes.length; i++) {
            char character = string.charAt(i);
            bytes[i] = (byte) character;
            all |= character;
        }
        return all < ASCII ? bytes : null;
    }

    /** Returns the number of parts, or more than {@code max}. It takes no branch on the bytes. */
    private int findEnds(byte[] bytes, int start, int end, int max) {
        int found = 0;
        for (int at = start; at < end && found < max; at++) {
            ends[found] = at;
            found += isSeparator[bytes[at] & 0xFF];
        }
        ends[found] = end;
        return found + 1;
    }

    /** Returns the range of one part as a {@link StringKernels.Kernel} does, and declines if there is no such part. */
    long part(byte[] bytes, int start, int end, int index) {
        int from = start;
        for (int skipped = 0; skipped < index && from <= end; skipped++) {
            from = nextPart(bytes, from, end);
        }
        if (index < 0
                || from > end
                || (limit > 0 && index >= limit)
                || (limit == 0 && end > start && skip(1, bytes, from, end) == end)
                || !takes(bytes, start, end)) {
            return StringKernels.DECLINED;
        }
        return StringKernels.range(from, limit > 0 && index == limit - 1 ? end : skip(0, bytes, from, end));
    }

    /** Returns the number of parts in the same way. */
    long count(byte[] bytes, int start, int end) {
        int last = trimmedEnd(bytes, start, end);
        int parts = 0;
        for (int from = start; from <= last && (last > start || end == start); parts++) {
            from = nextPart(bytes, from, last);
        }
        return !takes(bytes, start, end) ? StringKernels.DECLINED : limit > 0 ? Math.min(parts, limit) : parts;
    }

    private boolean takes(byte[] bytes, int start, int end) {
        return takesAnyString || Utf8Strings.isAscii(bytes, start, end);
    }

    /** Returns the end of a string without the empty parts that the limit removes. */
    private int trimmedEnd(byte[] bytes, int start, int end) {
        int last = end;
        while (limit == 0 && last > start && isSeparator[bytes[last - 1] & 0xFF] != 0) {
            last--;
        }
        return last;
    }

    /** Returns the start of the part after one, which is beyond the end if there is none. */
    private int nextPart(byte[] bytes, int from, int end) {
        int after = skip(0, bytes, from, end) + 1;
        return matchesRuns ? skip(1, bytes, after, end) : after;
    }

    /** Skips the bytes with one value of {@link #isSeparator}. */
    private int skip(int kind, byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && isSeparator[bytes[at] & 0xFF] == kind) {
            at++;
        }
        return at;
    }
}
