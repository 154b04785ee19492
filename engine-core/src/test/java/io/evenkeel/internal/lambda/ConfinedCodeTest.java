package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Functions may build and modify their own objects, and must reach no others. */
final class ConfinedCodeTest {
    private static final CodecRegistry CODECS =
            new CodecRegistry(ConfinedCodeTest.class.getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static final List<String> STEPS = List.of("view", "buy");
    private static final Comparator<String> BY_LENGTH =
            Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());
    private static final AtomicLong CALLS = new AtomicLong();
    private static final Comparator<String> COUNTING = Comparator.comparingLong(text -> CALLS.addAndGet(text.length()));
    private static final List<String> SEEN = new ArrayList<>();
    private static final List<int[]> COUNTERS = List.of(new int[1]);

    private enum Step {
        VIEW,
        BUY
    }

    @SuppressWarnings("ImmutableEnumChecker") // is what the proof must notice
    private enum Counter {
        ONLY;

        int calls;
    }

    private static class Totals {
        BigDecimal sum = BigDecimal.ZERO;

        Totals add(String amount) {
            sum = sum.add(new BigDecimal(amount));
            return this;
        }
    }

    private static final class LoggingTotals extends Totals {
        @Override
        Totals add(String amount) {
            SEEN.add(amount);
            return this;
        }
    }

    private interface Logging {
        default String log(String value) {
            SEEN.add(value);
            return value;
        }
    }

    private static final class Logger implements Logging {}

    private record Noisy(String name) implements Comparable<Noisy> {
        @Override
        public int compareTo(Noisy other) {
            return (int) CALLS.incrementAndGet();
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // is what the proof must notice
    private record Holder(int[] counter) {}

    static Stream<SerializableFunction<String, Object>> confined() {
        Instant start = Instant.EPOCH;
        Set<String> wanted = Set.of("a");
        return Stream.of(
                value -> new HashSet<>(List.of(value + "!")),
                value -> new HashMap<String, Integer>().merge(value, 1, Integer::sum),
                value -> new PriorityQueue<>(BY_LENGTH).add(value),
                value -> new Totals().add(value),
                value -> Pair.of(STEPS.indexOf(value), wanted.contains(value)),
                value -> LocalDate.ofInstant(start, ZoneOffset.UTC),
                value -> new EnumMap<Step, String>(Step.class).put(Step.valueOf(value), value),
                value -> switch (Step.values()[value.length()]) {
                    case VIEW -> 1;
                    case BUY -> 2;
                },
                value -> Stream.of(value).collect(Collectors.groupingBy(String::length)));
    }

    static Stream<SerializableFunction<String, Object>> sharing() {
        int[] counter = {0};
        Holder holder = new Holder(counter);
        Map<String, String> cache = new HashMap<>();
        return Stream.of(
                value -> counter[0]++,
                value -> holder.counter()[0]++,
                value -> cache.put(value, value),
                value -> SEEN.add(value),
                value -> COUNTERS.get(0)[0]++,
                value -> Counter.ONLY.calls++,
                value -> Counter.valueOf(value).calls++,
                value -> new TreeSet<>(COUNTING).add(value),
                value -> new TreeSet<>(List.of(new Noisy(value))),
                value -> (value.isEmpty() ? new Totals() : new LoggingTotals()).add(value),
                value -> new Logger().log(value),
                value -> Stream.of(value).map(each -> CALLS.get()).toList(),
                value -> Stream.generate(Instant::now).findFirst(),
                value -> Stream.of(value).parallel().toList(),
                value -> System.nanoTime(),
                value -> Math.random(),
                value -> new Random().nextInt(),
                value -> {
                    List<String> steps = new ArrayList<>(STEPS);
                    Collections.shuffle(steps);
                    return steps;
                },
                value -> {
                    System.out.println(value);
                    return value;
                });
    }

    private static boolean isProven(Object function, Object value) {
        return ConfinedCode.isProven(List.of(function), RowType.of(CODECS.forValue(value)));
    }

    @ParameterizedTest
    @MethodSource("confined")
    void ownObjectsAndConstantsAreAllowed(SerializableFunction<String, Object> function) {
        assertThat(isProven(function, "a")).isTrue();
    }

    @ParameterizedTest
    @MethodSource("sharing")
    void sharedStateAndTheEnvironmentAreNot(SerializableFunction<String, Object> function) {
        assertThat(isProven(function, "a")).isFalse();
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // is what the proof must notice
    void aSentinelWouldLoseItsIdentity() {
        String missing = "NA";
        SerializableFunction<String, Object> byIdentity = value -> value == missing;
        SerializableFunction<Step, Object> byConstant = step -> step == Step.BUY;

        assertThat(isProven(byIdentity, "a")).isFalse();
        assertThat(isProven(byConstant, Step.VIEW)).isTrue();
    }

    @Test
    void theMethodsOfTheValuesCount() {
        SerializableFunction<Object, Object> sorting = value -> new TreeSet<>(List.of(value));

        assertThat(isProven(sorting, Pair.of("a", Step.BUY))).isTrue();
        assertThat(isProven(sorting, Pair.of("a", new Noisy("a")))).isFalse();
        assertThat(isProven(sorting, Counter.ONLY)).isFalse();
    }
}
