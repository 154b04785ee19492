package io.evenkeel.internal.format.text;

import io.evenkeel.internal.codec.Utf8Strings;

/**
 * Whole lines that were read from a file and not yet stepped over, as bytes. Valid until the next step.
 *
 * @param from where the first one begins
 * @param end a line that begins before this index belongs to the piece, is not too long, and has its line feed in the
 *     bytes
 */
@SuppressWarnings("ArrayRecordComponent") // the reader's own buffer
public record LinesAhead(byte[] bytes, int from, int end, boolean isUtf8) {

    /** Returns true only if a range of the bytes is valid UTF-8 and the charset is UTF-8. */
    public boolean isText(int start, int stop) {
        return isUtf8 && Utf8Strings.isValid(bytes, start, stop);
    }
}
