package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.Utf8Strings;
import io.evenkeel.text.Malformed;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * UTF-8. The JDK decodes all but short lines of Latin-1; only a line in which it put U+FFFD is checked again, since
 * that character may as well have been in the text. Confined to the task's thread.
 */
final class Utf8Decoder implements LineDecoder {

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int SHORT_BYTES = 32;

    private final byte[] narrow = new byte[SHORT_BYTES + Long.BYTES];
    private final Malformed policy;
    private long repairedLines;

    Utf8Decoder(Malformed policy) {
        this.policy = policy;
    }

    @Override
    @SuppressWarnings("deprecation") // it takes bytes as characters, and is quicker at short lines than a decoder
    public String decode(byte[] bytes, int offset, int length) throws MalformedLineException {
        int characters = length <= SHORT_BYTES && offset + length <= bytes.length - Long.BYTES
                ? narrow(bytes, offset, offset + length)
                : -1;
        return characters < 0 ? decodeAny(bytes, offset, length) : new String(narrow, 0, 0, characters);
    }

    /**
     * Narrows each character to one byte, a word at a time up to the next two-byte character; returns -1 if any is
     * beyond Latin-1.
     */
    private int narrow(byte[] bytes, int start, int end) {
        int to = 0;
        int at = start;
        while (true) {
            long word = (long) WORD.get(bytes, at);
            WORD.set(narrow, to, word);
            int ascii = Long.numberOfTrailingZeros(word & HIGH_BITS) >>> 3;
            if (ascii >= end - at) {
                return to + end - at;
            }
            at += ascii;
            to += ascii;
            if (ascii < Long.BYTES) {
                if ((bytes[at] & 0xFE) != 0xC2 || (bytes[at + 1] & 0xC0) != 0x80 || at + 1 == end) {
                    return -1;
                }
                narrow[to++] = (byte) ((bytes[at] << 6) | (bytes[at + 1] & 0x3F));
                at += 2;
            }
        }
    }

    private String decodeAny(byte[] bytes, int offset, int length) throws MalformedLineException {
        String line = new String(bytes, offset, length, StandardCharsets.UTF_8);
        if (line.indexOf('\uFFFD') < 0) {
            return line;
        }
        int end = offset + length;
        int malformed = Utf8Strings.skipValid(bytes, offset, end);
        if (malformed == end) {
            return line;
        }
        repairedLines++;
        return switch (policy) {
            case REPLACE -> line;
            case KEEP -> keep(bytes, offset, malformed, end);
            case REFUSE -> throw new MalformedLineException(malformed - offset);
        };
    }

    private static String keep(byte[] bytes, int offset, int firstMalformed, int end) {
        StringBuilder line = new StringBuilder(end - offset);
        int from = offset;
        int malformed = firstMalformed;
        while (malformed < end) {
            line.append(new String(bytes, from, malformed - from, StandardCharsets.UTF_8));
            line.append(EscapedBytes.toCharacter(bytes[malformed] & 0xFF));
            from = malformed + 1;
            malformed = Utf8Strings.skipValid(bytes, from, end);
        }
        return line.append(new String(bytes, from, end - from, StandardCharsets.UTF_8))
                .toString();
    }

    /**
     * Returns whether bytes look like text of another charset, rather than like UTF-8 of which a few bytes are corrupt:
     * more of them are in no valid sequence than there are sequences of more than one byte, which other charsets have
     * by chance.
     */
    static boolean isOfOtherCharset(byte[] bytes, int from, int end) {
        int characters = 0;
        int malformed = 0;
        int at = from;
        while (at < end) {
            int length = Utf8Strings.sequenceLength(bytes, at, end);
            characters += length > 1 ? 1 : 0;
            malformed += length == 0 ? 1 : 0;
            at += Math.max(1, length);
        }
        return malformed > characters;
    }

    @Override
    public long repairedLines() {
        return repairedLines;
    }

    @Override
    public boolean isUtf8() {
        return true;
    }
}
