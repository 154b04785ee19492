package io.evenkeel.perf.workload;

import java.io.Serializable;

/**
 * A row of the table for the group-by queries of h2o.ai's db-benchmark. It has three string and three integer grouping
 * columns, and three value columns. {@code id3} and {@code id6} have one distinct value per hundred rows; the other
 * grouping columns have a hundred distinct values. Immutable.
 */
public record GroupRow(String id1, String id2, String id3, int id4, int id5, int id6, int v1, int v2, double v3)
        implements Serializable {

    private static final int FEW = 100;
    private static final int COLUMNS = 9;

    /** {@code v3} is a multiple of 1/PARTS, so that its sums are exact in any order. */
    private static final int PARTS = 64;

    /** Returns row number {@code row} of a table with {@code rows} rows. */
    static GroupRow of(long row, long rows) {
        long many = Math.max(1, rows / FEW);
        return new GroupRow(
                word(3, number(row, 0, FEW)),
                word(3, number(row, 1, FEW)),
                word(10, number(row, 2, many)),
                (int) number(row, 3, FEW),
                (int) number(row, 4, FEW),
                (int) number(row, 5, many),
                (int) number(row, 6, 5),
                (int) number(row, 7, 15),
                (double) number(row, 8, FEW * PARTS) / PARTS);
    }

    /** Returns the row parsed from these fields. */
    public static GroupRow of(Fields fields) {
        return new GroupRow(
                fields.text(0),
                fields.text(1),
                fields.text(2),
                fields.whole(3),
                fields.whole(4),
                fields.whole(5),
                fields.whole(6),
                fields.whole(7),
                fields.number(8));
    }

    /** Returns a number from 1 to {@code most}. */
    private static long number(long row, int column, long most) {
        return 1 + Mixing.below(Mixing.mix(row * COLUMNS + column), most);
    }

    private static String word(int digits, long number) {
        String text = String.valueOf(number);
        return "id" + "0".repeat(Math.max(0, digits - text.length())) + text;
    }
}
