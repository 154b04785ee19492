package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.charset.Charset;

/** What is said of bytes that are no text in the charset that a file is read in. Stateless. */
public final class CharsetProblem {

    /** The charset that most files without a mark are in that are not UTF-8. */
    private static final Charset LEGACY = Charset.forName("windows-1252");

    private static final int SHOWN_BEFORE = 30;
    private static final int SHOWN_BEHIND = 30;

    private CharsetProblem() {}

    /**
     * Whether a line or row of a file that does not say its charset shows that it is not UTF-8, rather than UTF-8 of which a
     * few bytes are broken.
     */
    public static boolean isOfOtherCharset(TextDialect dialect, boolean isSaid, byte[] bytes, int from, int to) {
        return !isSaid
                && dialect.markBytes() == 0
                && dialect.charsetName().equals("UTF-8")
                && Utf8Decoder.isOfOtherCharset(bytes, from, to);
    }

    /**
     * What to throw.
     *
     * @param place the line, in words
     * @param isSaid whether somebody said the charset
     * @param bytes in which the line or row stands from {@code from} to below {@code to}
     * @param wrong where the first byte stands that is no text
     */
    public static EngineException of(
            String file, String place, TextDialect dialect, boolean isSaid, byte[] bytes, int from, int to, int wrong) {
        String replace = TextSettings.MALFORMED.key() + "=replace substitutes \uFFFD for such bytes";
        String problem;
        if (isOfOtherCharset(dialect, isSaid, bytes, from, to)) {
            int first = Math.max(from, wrong - SHOWN_BEFORE);
            String shown = new String(bytes, first, Math.min(to, wrong + SHOWN_BEHIND) - first, LEGACY);
            boolean isLikely = shown.indexOf('\uFFFD') < 0;
            problem = " is not UTF-8, and the file does not declare its charset. "
                    + (isLikely ? "In " + LEGACY + " it reads '" + shown.strip() + "'; if that is right, use" : "Say")
                    + " charset(Charset.forName(\"" + (isLikely ? LEGACY : "…")
                    + "\")), or on the command line --charset "
                    + (isLikely ? LEGACY : "NAME") + "; otherwise name another charset. ";
        } else {
            problem = " has bytes that are not valid " + dialect.charsetName() + ", the first of them "
                    + String.format("%02X", bytes[wrong])
                    + "; fix it, or name the file's charset if it is another one. ";
        }
        return new EngineException(ErrorCode.MALFORMED_INPUT, file + ": " + place + problem + replace);
    }
}
