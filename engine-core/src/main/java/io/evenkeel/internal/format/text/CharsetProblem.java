package io.evenkeel.internal.format.text;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.nio.charset.Charset;

/** Describes bytes that are malformed in the charset in which a file is read. Stateless. */
public final class CharsetProblem {

    /** The most common charset of files that have no byte order mark and are not UTF-8. */
    private static final Charset LEGACY = Charset.forName("windows-1252");

    private static final int SHOWN_BEFORE = 30;
    private static final int SHOWN_BEHIND = 30;

    private CharsetProblem() {}

    /**
     * Returns whether a line or row of a file with an undeclared charset indicates another charset, rather than UTF-8
     * with a few corrupt bytes.
     */
    public static boolean isOfOtherCharset(TextDialect dialect, boolean isSaid, byte[] bytes, int from, int to) {
        return !isSaid
                && dialect.markBytes() == 0
                && dialect.charsetName().equals("UTF-8")
                && Utf8Decoder.isOfOtherCharset(bytes, from, to);
    }

    /**
     * Returns the exception for malformed bytes.
     *
     * @param place a description of the line
     * @param isSaid whether the charset was configured
     * @param bytes holds the line or row in {@code [from, to)}
     * @param wrong the index of the first malformed byte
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
