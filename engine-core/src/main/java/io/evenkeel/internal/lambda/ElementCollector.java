package io.evenkeel.internal.lambda;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * The end of a stream that needs all values that a {@link Fold} finds for a row. The JDK compares and
 * adds them, so the result has the same order and rounding as in a call. Immutable.
 *
 * @param barriers the operations before the terminal one, in order
 * @param strings the delimiter, prefix and suffix of {@link Terminal#JOINING}
 */
public record ElementCollector(List<Barrier> barriers, Terminal terminal, List<String> strings) {
    private static final int MAX_INSERTION_SORT = 16;

    /** An operation on single values that depends on the other elements. */
    enum Barrier {
        SORTED,
        DISTINCT
    }

    /** The terminal operation or collector, by its name. */
    enum Terminal {
        TO_LIST(List.class),
        COLLECT_TO_LIST(List.class),
        JOINING(String.class),
        COUNT(long.class),
        SUM(double.class),
        AVERAGE(double.class);

        private final Class<?> resultType;

        Terminal(Class<?> resultType) {
            this.resultType = resultType;
        }
    }

    /** Copies the lists. */
    public ElementCollector {
        barriers = List.copyOf(barriers);
        strings = List.copyOf(strings);
    }

    public Class<?> resultType() {
        return terminal.resultType;
    }

    /** Returns whether the result is a list that may be modified. */
    public boolean isMutableList() {
        return terminal == Terminal.COLLECT_TO_LIST;
    }

    /** Returns whether the result is a list of all values in their order. */
    public boolean keepsAll() {
        return barriers.isEmpty() && resultType() == List.class;
    }

    /** Sorts and removes the indexes of values in {@code order[from..to)}, or throws what the stream would. Returns their new end. */
    public int arrange(@Nullable Object[] values, int[] order, int from, int to) {
        int end = to;
        boolean isSorted = false;
        for (Barrier barrier : barriers) {
            if (barrier == Barrier.SORTED) {
                sort(values, order, from, end);
                isSorted = true;
            } else {
                end = distinct(values, order, from, end, isSorted);
            }
        }
        return end;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a null fails as it does in the stream
    private static int compare(@Nullable Object one, @Nullable Object other) {
        return ((Comparable<Object>) one).compareTo(other);
    }

    private static void sort(@Nullable Object[] values, int[] order, int from, int to) {
        if (to - from > MAX_INSERTION_SORT) {
            int[] sorted = Arrays.stream(order, from, to)
                    .boxed()
                    .sorted((one, other) -> compare(values[one], values[other]))
                    .mapToInt(Integer::intValue)
                    .toArray();
            System.arraycopy(sorted, 0, order, from, sorted.length);
            return;
        }
        for (int next = from + 1; next < to; next++) {
            int index = order[next];
            int at = next;
            for (; at > from && compare(values[index], values[order[at - 1]]) < 0; at--) {
                order[at] = order[at - 1];
            }
            order[at] = index;
        }
    }

    /** A sorted stream compares only neighbours, which makes a difference for equal decimals of different scales. */
    private static int distinct(@Nullable Object[] values, int[] order, int from, int to, boolean isSorted) {
        Set<@Nullable Object> seen = new HashSet<>();
        int end = from;
        for (int at = from; at < to; at++) {
            Object value = values[order[at]];
            if (isSorted ? end == from || !Objects.equals(value, values[order[end - 1]]) : seen.add(value)) {
                order[end++] = order[at];
            }
        }
        return end;
    }

    /** Returns the result, which is no list, for the values with the indexes in {@code order[from..to)}. The average of none is 0. */
    public Object reduce(@Nullable Object[] values, int[] order, int from, int to) {
        return switch (terminal) {
            case JOINING -> {
                StringJoiner joiner = new StringJoiner(strings.get(0), strings.get(1), strings.get(2));
                for (int at = from; at < to; at++) {
                    joiner.add((String) values[order[at]]);
                }
                yield joiner.toString();
            }
            case COUNT -> (long) (to - from);
            case SUM -> doubles(values, order, from, to).sum();
            case AVERAGE -> doubles(values, order, from, to).average().orElse(0);
            case TO_LIST, COLLECT_TO_LIST -> throw new IllegalStateException("lists stay in vectors");
        };
    }

    private static DoubleStream doubles(@Nullable Object[] values, int[] order, int from, int to) {
        return Arrays.stream(order, from, to).mapToDouble(index -> (Double) Objects.requireNonNull(values[index]));
    }
}
