package io.evenkeel.internal.exec.aggregate;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The strings of unboxed objects, each at the index of its word. Confined to the task's thread. */
public final class StringSlots {
    /** The headers of a string and its array. */
    private static final int STRING_BYTES = 48;

    static final int MAX_SHORT_LENGTH = 1 << 8;

    private @Nullable String[] strings = {};
    private long stringBytes;
    private boolean hadLong;

    StringSlots() {}

    @Nullable
    String get(int at) {
        return strings[at];
    }

    /** A state usually keeps its string, which is then not even loaded. */
    @SuppressWarnings("ReferenceEquality") // equal strings may replace each other
    void set(int at, @Nullable String value) {
        if (strings[at] != value) {
            stringBytes += bytesOf(value) - bytesOf(strings[at]);
            hadLong |= value != null && value.length() > MAX_SHORT_LENGTH;
            strings[at] = value;
        }
    }

    /** Returns the memory of a string, and 0 for anything else. */
    static long bytesOf(@Nullable Object value) {
        return value instanceof String text ? STRING_BYTES + (long) Character.BYTES * text.length() : 0;
    }

    void resize(int words) {
        strings = Arrays.copyOf(strings, words);
    }

    long bytes() {
        return stringBytes + (long) Integer.BYTES * strings.length;
    }

    /** Returns whether a string was so long that the owner must check its memory more often than it does for words. */
    boolean hadLong() {
        return hadLong;
    }
}
