package io.evenkeel.internal.format.text;

/**
 * Malformed bytes, carried in a string: byte {@code b} of 0x80 to 0xFF as the lone surrogate U+DC00 + b. No decoder
 * produces a lone surrogate, so they can't be mistaken for text (Unicode's "surrogate escape", PEP 383).
 */
final class EscapedBytes {

    private EscapedBytes() {}

    static char toCharacter(int value) {
        return (char) (0xDC00 + value);
    }

    /** Returns whether a surrogate that is not part of a pair stands for a byte. */
    static boolean isKept(char character) {
        return character >= 0xDC80 && character <= 0xDCFF;
    }

    static byte toByte(char character) {
        return (byte) (character - 0xDC00);
    }
}
