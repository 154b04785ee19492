package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.log.Endings;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** The times at which at least one SQL query ran. Immutable. */
final class QueryTimes {

    /** Disjoint intervals, from start to end. */
    private final TreeMap<Long, Long> intervals = new TreeMap<>();

    QueryTimes(Collection<Endings.Query> queries, long logEnd) {
        for (Endings.Query query : queries.stream()
                .sorted(Comparator.comparingLong(Endings.Query::started))
                .toList()) {
            Map.Entry<Long, Long> last = intervals.lastEntry();
            long start = last != null && last.getValue() >= query.started() ? last.getKey() : query.started();
            intervals.merge(start, query.ended() > 0 ? query.ended() : logEnd, Math::max);
        }
    }

    boolean firstStartsIn(long from, long to) {
        return !intervals.isEmpty() && intervals.firstKey() >= from && intervals.firstKey() <= to;
    }

    /** Returns how long queries ran between two times. */
    long between(long from, long to) {
        Long first = intervals.floorKey(from);
        return intervals.subMap(first == null ? from : first, to).entrySet().stream()
                .mapToLong(
                        interval -> Math.max(0, Math.min(to, interval.getValue()) - Math.max(from, interval.getKey())))
                .sum();
    }
}
