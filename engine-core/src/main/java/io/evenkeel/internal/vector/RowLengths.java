package io.evenkeel.internal.vector;

import java.util.Arrays;

/**
 * Estimates the lengths that the rows of a batch have in the encoding of their codec. Fixed-width values count also where they are null.
 * Stateless.
 */
public final class RowLengths {

    private RowLengths() {}

    /** Stores the length of each row. */
    public static void of(Batch rows, int[] into) {
        Arrays.fill(into, 0, rows.size(), rows.fixedLength());
        for (int index = 0; index < rows.columns(); index++) {
            Vector column = rows.column(index);
            if (column.longestValue() > 0) {
                addLengths(column.dictionary(), column.words(rows.size()), rows.size(), into);
            }
        }
    }

    private static void addLengths(Dictionary dictionary, long[] ids, int count, int[] into) {
        for (int row = 0; row < count; row++) {
            into[row] += dictionary.length((int) ids[row]);
        }
    }

    /** Returns the sum of the lengths. */
    public static long total(Batch rows) {
        int count = rows.size();
        long total = (long) count * rows.fixedLength();
        for (int index = 0; index < rows.columns(); index++) {
            Vector column = rows.column(index);
            if (column.longestValue() > 0) {
                Dictionary dictionary = column.dictionary();
                long[] ids = column.words(count);
                for (int row = 0; row < count; row++) {
                    total += dictionary.length((int) ids[row]);
                }
            }
        }
        return total;
    }

    /** Returns the length if it is the same for any row of these columns, and otherwise -1. */
    public static int common(Batch rows) {
        for (int index = 0; index < rows.columns(); index++) {
            if (rows.column(index).longestValue() > 0) {
                return -1;
            }
        }
        return rows.fixedLength();
    }
}
