package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.sort.ObjectPrefix;
import io.evenkeel.record.Pair;
import java.util.Arrays;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The build rows of a conditional join, ordered within each key so that a probe row finds its matches without a scan.
 * For an as-of condition they are sorted by descending time and searched by bisection. For a range condition they are
 * sorted by their lower bounds and form an implicit interval tree (Cormen et al., Introduction to Algorithms, section
 * 14.3), whose root is the middle of a range. A plain predicate needs no order.
 *
 * <p>Immutable; each thread searches with its own {@link Finder}.
 */
final class MatchIndex {

    /** The estimated memory per build row: its bounds as objects, the arrays, and a decoded copy of some columns. */
    static final int ROW_BYTES = 160;

    private final JoinMatch match;
    private final int[] starts;

    /** The position of the build row at each index, and its bounds. Rows with a null bound are last in their key. */
    private final int[] positions;

    private final @Nullable Object[] lows;
    private final @Nullable Object[] highs;

    /** The largest upper bound in the subtree of each index. */
    private final @Nullable Object[] highest;

    /** For an as-of condition, the prefix of each time, which spares a search the cache misses of the objects. */
    private final long[] prefixes;

    /** The class of all times; null if they have several, or no prefixes. */
    private final @Nullable Class<?> prefixedClass;

    /** @param starts as {@link JoinTable#starts} */
    MatchIndex(JoinMatch match, IntFunction<@Nullable Object> rows, int[] starts, int size) throws Exception {
        boolean isRange = match.kind() != JoinMatch.Kind.PREDICATE && match.kind() != JoinMatch.Kind.AS_OF;
        int indexed = match.kind() == JoinMatch.Kind.PREDICATE ? 0 : size;
        this.match = match;
        this.starts = starts;
        this.positions = new int[indexed];
        this.lows = new Object[indexed];
        this.highs = new Object[isRange ? size : 0];
        this.highest = new Object[highs.length];
        for (int group = 0; indexed > 0 && group < (starts.length == 0 ? size : starts.length - 1); group++) {
            sort(rows, start(group), start(group + 1), isRange);
        }
        this.prefixedClass =
                match.kind() == JoinMatch.Kind.AS_OF ? ObjectPrefix.commonClass(size, index -> lows[index]) : null;
        this.prefixes = new long[prefixedClass == null ? 0 : size];
        Arrays.setAll(prefixes, index -> lows[index] == null ? Long.MIN_VALUE : ObjectPrefix.of(lows[index]));
    }

    private record Entry(
            int position, @Nullable Object low, @Nullable Object high) {}

    private int start(int group) {
        return starts.length == 0 ? group : starts[group];
    }

    @SuppressWarnings("NullAway") // rows and bounds may be null
    private void sort(IntFunction<@Nullable Object> rows, int from, int to, boolean isRange) throws Exception {
        Entry[] entries = new Entry[to - from];
        for (int position = from; position < to; position++) {
            Object row = rows.apply(position);
            Object low = ValueCopier.copy(match.right().low().apply(row));
            Object high = isRange && low != null
                    ? ValueCopier.copy(match.right().high().apply(row))
                    : null;
            entries[position - from] = new Entry(position, isRange && high == null ? null : low, high);
        }
        Arrays.sort(entries, (one, other) -> KeyOrder.compare(one.low(), other.low(), !isRange, false));
        for (int index = from; index < to; index++) {
            positions[index] = entries[index - from].position();
            lows[index] = entries[index - from].low();
            if (isRange) {
                highs[index] = entries[index - from].high();
            }
        }
        if (isRange) {
            Object unused = buildTree(from, to);
        }
    }

    private @Nullable Object buildTree(int from, int to) {
        if (from == to) {
            return null;
        }
        int middle = (from + to) >>> 1;
        highest[middle] = larger(highs[middle], larger(buildTree(from, middle), buildTree(middle + 1, to)));
        return highest[middle];
    }

    private static @Nullable Object larger(@Nullable Object one, @Nullable Object other) {
        return NaturalOrder.compare(one, other) < 0 ? other : one;
    }

    /** Finds the matches of one probe row at a time. Confined to one thread. */
    @SuppressWarnings("NullAway") // rows and bounds may be null
    final class Finder {

        private final IntFunction<@Nullable Object> rows;
        private final boolean buildsLeft;
        private final int limit;
        private int[] found = new int[16];
        private int count;

        /**
         * @param buildsLeft whether the build rows are the left ones, which only a plain predicate allows
         * @param stopsAtFirst whether one match is enough, as in a semi join
         */
        Finder(IntFunction<@Nullable Object> rows, boolean buildsLeft, boolean stopsAtFirst) {
            this.rows = rows;
            this.buildsLeft = buildsLeft;
            this.limit = stopsAtFirst || match.kind() == JoinMatch.Kind.AS_OF ? 1 : Integer.MAX_VALUE;
        }

        /** Finds the matches of a probe row among the build rows of a group, and returns their number. */
        int find(@Nullable Object probe, int group) throws Exception {
            count = 0;
            int from = start(group);
            int to = start(group + 1);
            switch (match.kind()) {
                case PREDICATE -> {
                    for (int position = from; position < to && count < limit; position++) {
                        offer(probe, position);
                    }
                }
                case AS_OF -> findLatest(probe, match.left().low().apply(probe), from, to);
                case RANGE, HALF_OPEN_RANGE ->
                    search(
                            probe,
                            match.left().low().apply(probe),
                            match.left().high().apply(probe),
                            from,
                            to);
            }
            return count;
        }

        /** Returns the build position of one of the last matches. */
        int position(int number) {
            return found[number];
        }

        private void findLatest(Object probe, @Nullable Object time, int from, int to) throws Exception {
            int first = time == null ? to : from;
            boolean hasPrefix = time != null && time.getClass() == prefixedClass && ObjectPrefix.exists(time);
            long prefix = hasPrefix ? ObjectPrefix.of(time) : 0;
            for (int end = to; first < end; ) {
                int middle = (first + end) >>> 1;
                boolean isLater = (hasPrefix && prefixes[middle] != prefix)
                        ? prefixes[middle] > prefix
                        : NaturalOrder.compare(lows[middle], time) > 0;
                if (isLater) {
                    first = middle + 1;
                } else {
                    end = middle;
                }
            }
            for (int index = first; index < to && lows[index] != null && count == 0; index++) {
                offer(probe, positions[index]);
            }
        }

        private void search(Object probe, Object low, Object high, int from, int to) throws Exception {
            boolean isStrict = match.kind() == JoinMatch.Kind.HALF_OPEN_RANGE;
            int middle = (from + to) >>> 1;
            if (from == to || !JoinMatch.reaches(low, highest[middle], isStrict)) {
                return;
            }
            search(probe, low, high, from, middle);
            if (count < limit && JoinMatch.reaches(lows[middle], high, false)) {
                if (JoinMatch.reaches(low, highs[middle], isStrict)) {
                    offer(probe, positions[middle]);
                }
                if (count < limit) {
                    search(probe, low, high, middle + 1, to);
                }
            }
        }

        private void offer(Object probe, int position) throws Exception {
            if (match.predicate() != null) {
                Object build = rows.apply(position);
                if (!match.predicate().test(buildsLeft ? new Pair<>(build, probe) : new Pair<>(probe, build))) {
                    return;
                }
            }
            found = count == found.length ? Arrays.copyOf(found, 2 * count) : found;
            found[count++] = position;
        }
    }
}
