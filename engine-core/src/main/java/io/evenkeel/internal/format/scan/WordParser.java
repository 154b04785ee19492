package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codec.LogicalType;

/** Converts the bytes of a value in a file to the words of a number or a {@link LogicalType}. */
@FunctionalInterface
public interface WordParser {
    /**
     * Stores the words of a value at a position. {@link Slices#SLACK} bytes after the value are readable.
     *
     * @param length negative if there are no bytes
     * @param second is not written for a type of one word
     * @return false if the reader's general parser has to decide
     */
    boolean parse(byte[] bytes, int start, int length, long[] first, long[] second, int position);

    /**
     * Parses the slices {@code from..to} into their indexes plus {@code at}, and returns the first that it does not accept. A parser
     * that costs less than a call overrides this with a loop of its own.
     */
    default int parseAll(Slices slices, int from, int to, long[] first, long[] second, int at) {
        byte[] bytes = slices.bytes();
        int[] starts = slices.starts();
        int[] lengths = slices.lengths();
        int row = from;
        while (row < to && parse(bytes, starts[row], lengths[row], first, second, at + row)) {
            row++;
        }
        return row;
    }
}
