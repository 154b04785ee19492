package io.evenkeel.internal.format.text;

import io.evenkeel.internal.format.file.CompressionDetector;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects the charset of a text from its first bytes: a byte order mark, or the zero bytes of UTF-16 and UTF-32.
 * Otherwise it assumes UTF-8, because single-byte charsets have no signature. Stateless.
 */
final class CharsetDetector {

    /** UTF-32 comes first, since its mark begins with that of UTF-16. */
    private static final List<Mark> MARKS = List.of(
            new Mark("fffe0000", "UTF-32LE"),
            new Mark("0000feff", "UTF-32BE"),
            new Mark("efbbbf", "UTF-8"),
            new Mark("fffe", "UTF-16LE"),
            new Mark("feff", "UTF-16BE"));

    private static final List<String> WITHOUT_MARK = List.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE");

    /** A text this short must be all ASCII to identify a charset. */
    private static final int FEW_CHARACTERS = 16;

    private CharsetDetector() {}

    /** A byte order mark. */
    private record Mark(String hexadecimal, String charsetName) {

        int length() {
            return hexadecimal.length() / 2;
        }

        boolean begins(byte[] head) {
            return head.length >= length()
                    && HexFormat.of().formatHex(head, 0, length()).equals(hexadecimal);
        }
    }

    /**
     * A detected charset.
     *
     * @param markBytes the length of the byte order mark; 0 if there is none
     * @param why a description of the evidence
     */
    record Found(String charsetName, int markBytes, String why) {

        Charset charset() {
            return Charset.forName(charsetName);
        }
    }

    /** Detects the charset of a text from its first bytes. */
    static Found find(byte[] head) {
        for (Mark mark : MARKS) {
            if (mark.begins(head)) {
                return new Found(mark.charsetName(), mark.length(), "from its byte order mark");
            }
        }
        boolean hasZeros = false;
        for (byte value : head) {
            hasZeros |= value == 0;
        }
        if (hasZeros && !isUtf8BeyondAscii(head)) {
            Found best = null;
            int most = 0;
            for (String name : WITHOUT_MARK) {
                int signs = signs(head, Charset.forName(name));
                if (signs > most) {
                    most = signs;
                    best = new Found(name, 0, "from its zero bytes");
                }
            }
            if (best != null) {
                return best;
            }
        }
        return new Found(StandardCharsets.UTF_8.name(), 0, "by default");
    }

    /** Returns whether there are non-ASCII bytes, most of which are not valid UTF-8. */
    static boolean isOtherThanUtf8(byte[] head) {
        return decode(head, StandardCharsets.UTF_8) == null && Utf8Decoder.isOfOtherCharset(head, 0, head.length);
    }

    static boolean isUtf8BeyondAscii(byte[] head) {
        boolean isAscii = true;
        for (byte value : head) {
            isAscii &= value >= 0;
        }
        return !isAscii && decode(head, StandardCharsets.UTF_8) != null;
    }

    /** Returns the characters, without a truncated one at the end; null if there are malformed bytes. */
    private static @Nullable CharBuffer decode(byte[] head, Charset charset) {
        CharBuffer characters = CharBuffer.allocate(head.length + 1);
        CoderResult result = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT)
                .decode(ByteBuffer.wrap(head), characters, false);
        return result.isUnderflow() ? characters.flip() : null;
    }

    /**
     * Returns the evidence for a multi-byte charset: the number of ASCII characters. Returns 0 if there is evidence
     * against it: malformed bytes, characters that text does not have, or byte pairs that are mostly two ASCII
     * characters, as in single-byte text with a few zeros.
     */
    private static int signs(byte[] head, Charset charset) {
        CharBuffer characters = decode(head, charset);
        boolean isCut = head.length < CompressionDetector.HEAD_BYTES && head.length % 2 != 0;
        if (characters == null || isCut || characters.length() < 2) {
            return 0;
        }
        int signs = 0;
        int pairs = 0;
        for (int i = 0; i < characters.length(); i++) {
            char character = characters.charAt(i);
            if (isOfAscii(character)) {
                signs++;
            } else if (!Character.isSurrogate(character) && !mayStandInText(character)) {
                return 0;
            } else if (isOfAscii(character >>> 8) && isOfAscii(character & 0xFF)) {
                pairs++;
            }
        }
        boolean isOther =
                characters.length() < FEW_CHARACTERS ? signs < characters.length() : pairs > characters.length() * 0.6;
        return isOther ? 0 : signs;
    }

    private static boolean isOfAscii(int character) {
        return (character >= ' ' && character < 0x7F) || character == '\n' || character == '\r' || character == '\t';
    }

    private static boolean mayStandInText(char character) {
        int type = Character.getType(character);
        return character == '\f'
                || character == '\33'
                || (type != Character.UNASSIGNED && type != Character.PRIVATE_USE && type != Character.CONTROL);
    }
}
