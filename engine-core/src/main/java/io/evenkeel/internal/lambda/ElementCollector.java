package io.evenkeel.internal.lambda;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The end of a stream that needs all values that a {@link Fold} finds for a row. The JDK computes the result, so it has the
 * same class and rounding as in a call. Immutable.
 *
 * @param barriers the operations before the terminal one, in order
 * @param strings the delimiter, prefix and suffix of {@link Terminal#JOINING}
 */
public record ElementCollector(List<Barrier> barriers, Terminal terminal, List<String> strings) {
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

    /** Returns the result for a range of values, or throws what the stream would. The average of none is 0. */
    public Object collect(@Nullable Object[] values, int from, int to) {
        Stream<@Nullable Object> stream = Arrays.stream(values, from, to);
        for (Barrier barrier : barriers) {
            stream = barrier == Barrier.SORTED ? stream.sorted() : stream.distinct();
        }
        return switch (terminal) {
            case TO_LIST -> stream.toList();
            case COLLECT_TO_LIST -> stream.collect(Collectors.toList());
            case JOINING ->
                stream.map(String.class::cast)
                        .collect(Collectors.joining(strings.get(0), strings.get(1), strings.get(2)));
            case COUNT -> stream.filter(value -> true).count(); // without the filter, a sort that fails may be skipped
            case SUM -> stream.mapToDouble(Double.class::cast).sum();
            case AVERAGE -> stream.mapToDouble(Double.class::cast).average().orElse(0);
        };
    }
}
