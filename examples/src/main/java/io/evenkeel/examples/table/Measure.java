package io.evenkeel.examples.table;

import io.evenkeel.internal.launcher.UsageException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An aggregate that is computed for each group. Immutable.
 *
 * @param kind the aggregate function
 * @param column the input column; empty for the row count
 * @param place the index of the column; -1 for the row count
 * @param fraction for {@link Kind#QUANTILE}, between 0 and 1, both exclusive
 * @param title the name of its column in the result
 */
record Measure(Kind kind, String column, int place, BigDecimal fraction, String title) implements Serializable {

    private static final Pattern QUANTILE = Pattern.compile("p(\\d{1,2}(\\.\\d+)?)");

    /** The aggregate functions. */
    enum Kind {
        COUNT,
        SUM,
        MIN,
        MAX,
        AVG,
        DISTINCT,
        QUANTILE
    }

    /** Reads a list such as {@code count,sum:price,p95:price}; the name of a column may have commas itself. */
    static List<Measure> parse(String text, Table table) {
        String[] parts = text.split(",", -1);
        List<Measure> measures = new ArrayList<>();
        for (int from = 0; from < parts.length; ) {
            int to = parts.length;
            int colon = parts[from].indexOf(':');
            while (to > from + 1
                    && (colon < 0
                            || !table.columns()
                                    .contains(Table.joined(parts, from, to).substring(colon + 1)))) {
                to--;
            }
            measures.add(parseOne(Table.joined(parts, from, to), table));
            from = to;
        }
        return measures;
    }

    /** Returns whether it reads its column as numbers. */
    boolean ofNumbers() {
        return switch (kind) {
            case COUNT, DISTINCT -> false;
            case SUM, MIN, MAX, AVG, QUANTILE -> true;
        };
    }

    private static Measure parseOne(String text, Table table) {
        int colon = text.indexOf(':');
        String function = colon < 0 ? text : text.substring(0, colon);
        if (colon < 0 && function.equals("count")) {
            return new Measure(Kind.COUNT, "", -1, BigDecimal.ZERO, "count");
        }
        if (colon < 0) {
            throw new UsageException("'" + text + "' is none of count, count:COL, sum:COL, min:COL, max:COL, avg:COL, "
                    + "distinct:COL and p95:COL (or another percentage)");
        }
        String column = text.substring(colon + 1);
        int place = table.place(column);
        String title = function + "_" + column;
        Matcher quantile = QUANTILE.matcher(function);
        if (quantile.matches()) {
            BigDecimal fraction = new BigDecimal(quantile.group(1)).movePointLeft(2);
            if (fraction.signum() > 0) {
                return new Measure(Kind.QUANTILE, column, place, fraction, title);
            }
        }
        Kind kind = switch (function) {
            case "count" -> Kind.COUNT;
            case "sum" -> Kind.SUM;
            case "min" -> Kind.MIN;
            case "max" -> Kind.MAX;
            case "avg" -> Kind.AVG;
            case "distinct" -> Kind.DISTINCT;
            default ->
                throw new UsageException("'" + function + "' is none of count, sum, min, max, avg, distinct, p95");
        };
        return new Measure(kind, column, place, BigDecimal.ZERO, title);
    }

    /** Returns whether it is computed from a fixed-size state per group. */
    boolean isTallied() {
        return switch (kind) {
            case COUNT, SUM, MIN, MAX, AVG -> true;
            case DISTINCT, QUANTILE -> false;
        };
    }
}
