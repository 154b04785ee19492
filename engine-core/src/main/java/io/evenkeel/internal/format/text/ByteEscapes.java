package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.IntPredicate;

/** Copies strings in UTF-8 into a line, and replaces the bytes that a format escapes. Immutable. */
public final class ByteEscapes {
    private final boolean[] isSpecial = new boolean[1 << Byte.SIZE];
    private final byte[][] replacements = new byte[1 << Byte.SIZE][];

    /**
     * @param special tests the unsigned value of a byte
     * @param escapes the ASCII replacements of some of the special bytes
     */
    public ByteEscapes(IntPredicate special, Map<Character, String> escapes) {
        for (int value = 0; value < isSpecial.length; value++) {
            isSpecial[value] = special.test(value);
        }
        escapes.forEach((value, escape) -> replacements[value] = escape.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns whether a range has no special byte. */
    public boolean isPlain(byte[] bytes, int start, int end) {
        boolean hasSpecial = false;
        for (int at = start; at < end; at++) {
            hasSpecial |= isSpecial[bytes[at] & 0xFF];
        }
        return !hasSpecial;
    }

    /** Appends a range in double quotes. Returns false, having appended nothing, if a special byte has no replacement. */
    public boolean appendQuoted(byte[] bytes, int start, int end, ByteWriter out) {
        int before = out.position();
        out.writeByte('"');
        int copied = start;
        for (int at = start; at < end; at++) {
            if (isSpecial[bytes[at] & 0xFF]) {
                byte[] replacement = replacements[bytes[at] & 0xFF];
                if (replacement == null) {
                    out.truncate(before);
                    return false;
                }
                out.writeBytes(bytes, copied, at - copied);
                out.writeBytes(replacement, 0, replacement.length);
                copied = at + 1;
            }
        }
        out.writeBytes(bytes, copied, end - copied);
        out.writeByte('"');
        return true;
    }
}
