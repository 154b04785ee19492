package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** Runs {@link String#split} on bytes, for a pattern that matches one character or a run of such. Confined to the task's thread. */
final class Tokenizer {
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

    /** @param limit 0 to remove the empty strings at the end, or negative */
    Tokenizer(Pattern pattern, int limit) {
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
        int end = strings.start(id + 1);
        while (limit == 0 && end > start && isSeparator[bytes[end - 1] & 0xFF] != 0) {
            end--;
        }
        int count = end == start && strings.length(id) > 0 ? 0 : findEnds(bytes, start, end, max);
        for (int part = 0; part < count && count <= max; part++) {
            if (ends[part] > start || !matchesRuns || part == 0 || part == count - 1) {
                into.add(bytes, start, ends[part] - start);
            }
            start = ends[part] + 1;
        }
        return count <= max;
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
}
