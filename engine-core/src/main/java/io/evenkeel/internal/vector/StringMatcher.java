package io.evenkeel.internal.vector;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Matches the strings of a vector with a constant, on their bytes and once per dictionary entry. In UTF-8 no character occurs within
 * another one, so this equals matching the characters. Confined to one thread.
 */
public final class StringMatcher {

    /** A string that is matched alone takes about this many times as long as one of a whole dictionary. */
    private static final int SINGLE_MATCH_COST = 4;

    private final byte[] constant;
    private final boolean isAtStart;
    private final boolean isAtEnd;

    /** The dictionary whose first entries were matched, and 1 for each that matches. */
    private @Nullable Dictionary dictionary;

    private byte[] results = {};
    private int matched;

    /**
     * @param constant has no unpaired surrogates
     * @param isAtStart whether a string must start with it
     * @param isAtEnd whether a string must end with it; with both, it must be equal
     */
    public StringMatcher(String constant, boolean isAtStart, boolean isAtEnd) {
        this.constant = constant.getBytes(StandardCharsets.UTF_8);
        this.isAtStart = isAtStart;
        this.isAtEnd = isAtEnd;
    }

    /** Stores 1 for each row that matches, and 0 for the others and for null. The dictionary must hold UTF-8. */
    public void match(Vector strings, int count, long[] into) {
        if (strings.dictionary().size() == 1) {
            Arrays.fill(into, 0, count, 0); // the results stay, since an outer join alternates such batches with others
            return;
        }
        byte[] ofEntries = results(strings.dictionary());
        long[] ids = strings.words(count);
        for (int row = 0; row < count; row++) {
            into[row] = ofEntries[(int) ids[row]];
        }
    }

    /** Does the same, but may store 0 or 1 at will in the rows whose word in {@code needed} is 0 instead of 1. */
    public void match(Vector strings, int count, long[] needed, long[] into) {
        Dictionary values = strings.dictionary();
        if (!values.isFlat()
                || SINGLE_MATCH_COST * sum(needed, count) >= values.size() - (values == dictionary ? matched : 1)) {
            match(strings, count, into);
            return;
        }
        long[] ids = strings.words(count);
        for (int row = 0; row < count; row++) {
            into[row] = needed[row] != 0 && ids[row] != 0 && matches(values, (int) ids[row]) ? 1 : 0;
        }
    }

    private static long sum(long[] words, int count) {
        long sum = 0;
        for (int row = 0; row < count; row++) {
            sum += words[row];
        }
        return sum;
    }

    private boolean matches(Dictionary values, int id) {
        return isAnchored()
                ? hasAtAnchor(values, id)
                : ByteSearch.find(constant, values.array(), values.start(id), values.start(id + 1)) >= 0;
    }

    /** Returns whether only one position of a string has to be compared. */
    private boolean isAnchored() {
        return isAtStart || isAtEnd || constant.length == 0;
    }

    private boolean hasAtAnchor(Dictionary values, int id) {
        int excess = values.length(id) - constant.length;
        int start = values.start(id) + (isAtStart ? 0 : excess);
        return ((isAtStart && isAtEnd) ? excess == 0 : excess >= 0)
                && Arrays.equals(values.array(), start, start + constant.length, constant, 0, constant.length);
    }

    private byte[] results(Dictionary values) {
        if (values != dictionary) {
            dictionary = values;
            matched = 1;
        }
        int size = values.size();
        if (results.length < size) {
            results = Arrays.copyOf(results, size + size / 2);
        }
        if (isAnchored()) {
            compare(values, matched, size);
        } else if (matched < size) {
            search(values, matched, size);
        }
        matched = size;
        return results;
    }

    private void compare(Dictionary values, int from, int to) {
        for (int id = from; id < to; id++) {
            results[id] = (byte) (hasAtAnchor(values, id) ? 1 : 0);
        }
    }

    /** Searches the bytes of all entries at once. */
    private void search(Dictionary values, int from, int to) {
        byte[] all = values.array();
        int end = values.start(to);
        Arrays.fill(results, from, to, (byte) 0);
        int id = from;
        for (int at = ByteSearch.find(constant, all, values.start(from), end);
                at >= 0;
                at = ByteSearch.find(constant, all, values.start(id + 1), end)) {
            while (values.start(id + 1) <= at) {
                id++;
            }
            results[id] = (byte) (at + constant.length <= values.start(id + 1) ? 1 : 0);
        }
    }
}
