package io.evenkeel.text;

/** The handling of bytes that a charset cannot decode and of characters that it cannot encode. */
public enum Malformed {
    /** Replaces them with U+FFFD when reading and with {@code ?} when writing, and counts the line as malformed. */
    REPLACE,
    /**
     * Decodes each invalid byte {@code b} as the lone surrogate U+DC00 + b, which the text writer converts back. Text
     * that is read and written again therefore has the same bytes, including a byte order mark. Characters that cannot
     * be encoded become {@code ?}, and the line is counted as malformed.
     */
    KEEP,
    /** Fails the job with the file name and byte offset. */
    REFUSE
}
