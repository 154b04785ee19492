package io.evenkeel.internal.format.jdbc;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.jdbc.Database.Trait;
import java.io.Serializable;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One partition's range of a query: the rows whose column is in {@code [from, to)}. Immutable.
 *
 * @param column null where all rows are read
 * @param from null where there is no lower end; rows in which the column is null belong there, too
 * @param to null where there is no upper end
 */
record KeyRange(
        @Nullable String column,
        @Nullable Serializable from,
        @Nullable Serializable to) implements Serializable {

    /** Semicolons at the end, and comments after them. A comment with a quote may really be the end of a literal. */
    private static final Pattern TERMINATOR =
            Pattern.compile(";(?:[\\s;]++|--[^\\n'\"`$]*+(?=\\n|\\z)|/\\*[^*'\"`$]*+\\*/)*+\\z");

    /**
     * Returns ranges of equal width between two values; the first and the last have no outer end, so that no row is
     * left out. Ranges are merged where a change of clocks could make them overlap.
     *
     * @param lower the least value that is expected
     * @param upper the greatest one
     * @param bound returns the value of the column that a number stands for: a {@link Long} or a {@link Temporal}
     */
    static List<KeyRange> cut(
            String column, long lower, long upper, int partitions, LongFunction<? extends Serializable> bound) {
        if (lower > upper || partitions < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "a query must be split from a lower to an upper bound into at least one partition, not from "
                            + bound.apply(lower) + " to " + bound.apply(upper) + " into " + partitions);
        }
        BigInteger width =
                BigInteger.valueOf(upper).subtract(BigInteger.valueOf(lower)).add(BigInteger.ONE);
        List<KeyRange> ranges = new ArrayList<>();
        Serializable from = null;
        long last = lower;
        for (int i = 1; i < partitions; i++) {
            long next = BigInteger.valueOf(lower)
                    .add(width.multiply(BigInteger.valueOf(i)).divide(BigInteger.valueOf(partitions)))
                    .longValueExact();
            Serializable to = bound.apply(next);
            if (next != last && (from == null || !BoundOrder.mayReverse(from, to))) {
                ranges.add(new KeyRange(column, from, to));
                from = to;
                last = next;
            }
        }
        ranges.add(new KeyRange(column, from, null));
        return ranges;
    }

    /** Returns whether {@link #restrict} makes a subquery of the query. */
    boolean isRestricted() {
        return column != null && (from != null || to != null);
    }

    /** Returns whether it has a bound that is a number. */
    boolean isNumeric() {
        return isRestricted() && times().isEmpty();
    }

    /** Returns a query without rows that has the partition column as its only column. */
    String describeColumn(String query) {
        return select(String.valueOf(column), query, "1 = 0");
    }

    /** Returns the same range of the column's value as a number. */
    KeyRange ofNumber() {
        return new KeyRange("((" + column + ") + 0)", from, to);
    }

    /** Returns the query for these rows only; {@link #times} stand for its question marks. */
    String restrict(String query, Database database) {
        if (!isRestricted()) {
            // PostgreSQL takes a comment after the semicolon for a second statement.
            return database == Database.POSTGRESQL ? TERMINATOR.matcher(query).replaceFirst("") : query;
        }
        if (from == null) {
            return where(query, "(" + column + " < " + sql(to, database) + " OR " + column + " IS NULL)");
        }
        String above = column + " >= " + sql(from, database);
        return where(query, above + (to == null ? "" : " AND " + column + " < " + sql(to, database)));
    }

    /** Returns the query restricted to the rows that satisfy a predicate. */
    static String where(String query, String predicate) {
        return select("*", query, predicate);
    }

    private static String select(String columns, String query, String predicate) {
        return "SELECT " + columns + " FROM (" + TERMINATOR.matcher(query).replaceFirst("") + "\n) evenkeel WHERE "
                + predicate;
    }

    /** Numbers are written out: a question mark would have the type of the column, which may be too small for them. */
    private static String sql(@Nullable Serializable bound, Database database) {
        if (bound instanceof Temporal time) {
            return database.has(Trait.QUESTION_MARK_OPERATORS) ? literal(time) : "?";
        }
        // An untyped number would be compared with strings as a string.
        return database.has(Trait.TYPES_OF_VALUES) ? "CAST(" + bound + " AS INTEGER)" : String.valueOf(bound);
    }

    private static String literal(Temporal time) {
        String type = time instanceof LocalDate
                ? "DATE"
                : time instanceof LocalDateTime ? "TIMESTAMP" : "TIMESTAMP WITH TIME ZONE";
        return type + " '" + time + "'";
    }

    /** Returns the values for the question marks, in order. */
    List<Temporal> times() {
        return Stream.of(from, to)
                .filter(Temporal.class::isInstance)
                .map(Temporal.class::cast)
                .toList();
    }
}
