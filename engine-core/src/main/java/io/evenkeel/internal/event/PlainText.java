package io.evenkeel.internal.event;

import java.util.Locale;

/**
 * Sanitizes strings from programs and logs for a terminal: control and direction characters are shown, not interpreted.
 */
public final class PlainText {

    private PlainText() {}

    /** Returns one line without control characters. */
    public static String line(String text) {
        StringBuilder safe = new StringBuilder(text.length());
        text.codePoints().forEach(character -> {
            if (character == '\n' || character == '\t' || character == '\r') {
                safe.append(' ');
            } else if (isHarmful(character)) {
                safe.append(String.format(Locale.ROOT, "<%02x>", character));
            } else {
                safe.appendCodePoint(character);
            }
        });
        return safe.toString();
    }

    /** Returns one line without control characters, truncated with an ellipsis. */
    public static String line(String text, int width) {
        String safe = line(text.length() > 4 * width ? text.substring(0, 4 * width) : text);
        return safe.length() <= width ? safe : safe.substring(0, Math.max(0, width - 1)) + "…";
    }

    private static boolean isHarmful(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
