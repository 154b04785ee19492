package io.evenkeel.internal.skew.diagnosis.log;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** One string for each field name, found by its bytes, so that names are neither decoded nor compared. Confined to one thread. */
final class FieldNames {

    private static final int SLOTS = 1 << 11;
    private static final int MAX_LENGTH = 64;

    private final byte[][] bytes = new byte[SLOTS][];
    private final String[] names = new String[SLOTS];

    /** Returns the name in these bytes, which hold no escape. */
    String name(byte[] buffer, int from, int to) {
        int length = to - from;
        if (length == 0 || length > MAX_LENGTH) {
            return new String(buffer, from, length, StandardCharsets.UTF_8);
        }
        int hash = length * 31 + buffer[from];
        hash = hash * 31 + buffer[from + length / 2];
        hash = hash * 31 + buffer[to - 1];
        hash = hash * 31 + buffer[from + length / 4];
        int slot = (hash ^ hash >>> 11) & (SLOTS - 1);
        byte[] known = bytes[slot];
        if (known == null || !Arrays.equals(known, 0, known.length, buffer, from, to)) {
            bytes[slot] = Arrays.copyOfRange(buffer, from, to);
            // Interning lets a switch match its constant by identity.
            names[slot] = new String(buffer, from, length, StandardCharsets.UTF_8).intern();
        }
        return names[slot];
    }
}
