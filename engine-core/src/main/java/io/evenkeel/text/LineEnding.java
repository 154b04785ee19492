package io.evenkeel.text;

/** The line terminators that a text reader recognizes. */
public enum LineEnding {
    /** Lines end at {@code \n}. A preceding {@code \r} is part of the line, as in {@code sort} and {@code wc}. */
    LF,
    /** Lines end at {@code \n} or {@code \r\n}. Any other {@code \r} is part of the line. */
    LF_OR_CRLF,
    /** Lines end at {@code \n}, {@code \r\n} or {@code \r}. */
    ANY
}
