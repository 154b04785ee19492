package io.evenkeel.internal.record;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Formats rows, keys and values for messages, even if their own {@code toString} fails. Stateless. */
public final class RowText {

    /** Longer strings are truncated. */
    public static final int MAX_CHARACTERS = 200;

    private RowText() {}

    /** Returns a value as a string, truncated if long; never fails. Arrays show their elements. */
    public static String of(@Nullable Object value) {
        try {
            String inBrackets = Arrays.deepToString(new Object[] {value});
            String text = inBrackets.substring(1, inBrackets.length() - 1);
            return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "…";
        } catch (Throwable e) { // also an Error: it would mask the failure that the message describes
            return "a " + (value == null ? "null" : value.getClass().getName()) + " that can't be printed: "
                    + e.getClass().getName();
        }
    }
}
