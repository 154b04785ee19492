package io.evenkeel.internal.format.text;

/** Turns the bytes of a line into characters. Confined to the task's thread. */
public interface LineDecoder {

    /** Decodes a line, dealing with malformed bytes as configured. */
    String decode(byte[] bytes, int offset, int length) throws MalformedLineException;

    /** Returns the number of lines so far whose malformed bytes were replaced or preserved. */
    long repairedLines();

    /** Returns whether it decodes UTF-8, so that valid bytes may be copied instead. */
    default boolean isUtf8() {
        return false;
    }
}
