package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.text.Malformed;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The charsets of text files. */
public final class TextCharsets {

    private TextCharsets() {}

    static boolean isWritable(Charset charset) {
        return charset.equals(StandardCharsets.UTF_8)
                || charset.equals(StandardCharsets.ISO_8859_1)
                || charset.equals(StandardCharsets.US_ASCII);
    }

    /** Rejects charsets that text can't be written in. */
    public static void requireWritable(Charset charset) {
        if (!isWritable(charset)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "text can't be written as " + charset + ": only UTF-8, ISO-8859-1 and US-ASCII can");
        }
    }

    /**
     * Returns whether ASCII bytes always mean their ASCII characters, so that lines and fields can be found in the
     * bytes: true for UTF-8 and single-byte charsets that extend ASCII.
     */
    static boolean hasAsciiLines(Charset charset) {
        if (charset.equals(StandardCharsets.UTF_8)) {
            return true;
        }
        for (int value = 0; value < 256; value++) {
            ByteBuffer one = ByteBuffer.wrap(new byte[] {(byte) value});
            CharBuffer character = CharBuffer.allocate(4);
            boolean isMalformed =
                    charset.newDecoder().decode(one, character, false).isError();
            boolean isOther = character.position() != 1 || character.get(0) != value;
            if (value < 0x80 ? isOther : one.hasRemaining() && !isMalformed) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the decoder for a file's lines. Transcoded files arrive as UTF-8, and their malformed bytes can't be
     * preserved.
     */
    public static LineDecoder decoder(TextDialect dialect, Malformed malformed) {
        Charset charset = dialect.charset();
        if (dialect.isConverted()) {
            return new Utf8Decoder(malformed == Malformed.KEEP ? Malformed.REFUSE : malformed);
        }
        if (charset.equals(StandardCharsets.UTF_8)) {
            return new Utf8Decoder(malformed);
        }
        if (charset.equals(StandardCharsets.ISO_8859_1)) {
            return new Latin1Decoder();
        }
        return new SingleByteDecoder(charset, malformed);
    }
}
