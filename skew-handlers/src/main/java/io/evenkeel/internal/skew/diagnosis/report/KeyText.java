package io.evenkeel.internal.skew.diagnosis.report;

import io.evenkeel.internal.event.PlainText;

/** Keys of the user's data as reports show them. Stateless. */
public final class KeyText {

    private KeyText() {}

    /** Returns a key that is safe for a terminal, truncated to a length. */
    public static String line(String key, int most) {
        return PlainText.line(key, most);
    }
}
