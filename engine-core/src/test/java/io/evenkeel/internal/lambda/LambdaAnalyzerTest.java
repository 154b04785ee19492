package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.ContentHash;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The analysis follows the code that runs, and fails closed where it cannot prove which code that is. */
class LambdaAnalyzerTest {

    interface Priced {
        default double discount() {
            return 0;
        }

        default double net() {
            return 1 - discount();
        }
    }

    record Order(long id, String country, double discount, Object tag)
            implements Priced, Comparable<Order>, Iterable<String> {
        @Override
        public int compareTo(Order other) {
            return Long.compare(id, other.id);
        }

        @Override
        public Iterator<String> iterator() {
            return List.of(country).iterator();
        }
    }

    private interface OfOrder extends SerializableFunction<Order, @Nullable Object> {}

    private static final Set<String> COUNTRIES = Set.of("CH", "DE");
    private static final List<String> SEEN = new ArrayList<>();
    private static final Pattern CODE = Pattern.compile("[A-Z]+");
    private static final ThreadLocal<long[]> BUFFER = ThreadLocal.withInitial(() -> new long[1]);

    private static final char[] DIGITS = "0123456789".toCharArray();
    private static final String[] NAMES = {"a", "b"};
    private static final long[] WRITTEN = {0};
    private static final long[] SHARED = {0};

    private static PartsRead fields(String... names) {
        PartsRead read = PartsRead.NOTHING;
        for (String name : names) {
            read = read.and(PartsRead.of(PartsRead.accessor(Order.class, name), PartsRead.ALL));
        }
        return read;
    }

    private static PartsRead read(Object function) {
        return FunctionReads.of(function).read(PartsRead.ALL);
    }

    private static OfOrder function(OfOrder function) {
        return function;
    }

    @Test
    void interfaceMethodsAreSelectedOnTheClassOfTheRow() {
        assertThat(read(function(Priced::discount))).isEqualTo(fields("discount"));
        assertThat(read(function(Priced::net))).isEqualTo(fields("discount"));
        assertThat(read((SerializableFunction<Priced, Double>) Priced::discount))
                .isEqualTo(PartsRead.ALL);
    }

    private static <T extends Comparable<T>> boolean isBefore(T left, T right) {
        return left.compareTo(right) < 0;
    }

    @Test
    void theReceiverOfACallIsRead() {
        SerializablePredicate<Pair<Order, Order>> filter = pair -> isBefore(pair.left(), pair.right());
        assertThat(read(filter).key()).isEqualTo(fields("id"));
        assertThat(read(filter).value()).isEqualTo(fields("id"));
        SerializablePredicate<Iterable<?>> isEmpty = rows -> !rows.iterator().hasNext();
        assertThat(read(function(isEmpty::test))).isEqualTo(fields("country"));
    }

    interface Wrapped extends SerializableFunction<Order, Object> {
        Object body(Order order);

        @Override
        default Object apply(Order order) {
            return order.country() + body(order);
        }
    }

    abstract static class Template implements SerializableFunction<Order, Object> {
        abstract boolean test(Order order);

        @Override
        public Object apply(Order order) {
            return test(order) ? order.country() : "-";
        }
    }

    @Test
    void theAnalysisStartsAtTheMethodThatTheEngineCalls() {
        Wrapped wrapped = Order::id;
        assertThat(read(wrapped)).isEqualTo(fields("id", "country"));
        assertThat(read(function(order -> wrapped.body(order)))).isEqualTo(fields("id"));
        Template template = new Template() {
            @Override
            boolean test(Order order) {
                return order.id() > 0;
            }
        };
        assertThat(read(template)).isEqualTo(fields("id", "country"));
    }

    static final class Either implements SerializableFunction<Order, Object>, SerializablePredicate<Order> {
        @Override
        public Object apply(Order order) {
            return order.id();
        }

        @Override
        public boolean test(Order order) {
            return order.discount() > 0;
        }
    }

    static final class Holder implements Serializable {
        final transient OfOrder lost = Order::id;
        OfOrder replaceable = Order::id;
    }

    @Test
    void uncertainTargetsAreOpaque() {
        Holder holder = new Holder();
        assertThat(read(new Either())).isEqualTo(PartsRead.ALL);
        assertThat(read(function(order -> holder.lost.apply(order)))).isEqualTo(PartsRead.ALL);
        assertThat(read(function(order -> holder.replaceable.apply(order)))).isEqualTo(PartsRead.ALL);
    }

    private static OfOrder orCountry(@Nullable OfOrder optional) {
        return order -> optional == null ? order.country() : optional.apply(order);
    }

    @Test
    void capturedNullsAndExceptionHandlers() {
        assertThat(read(orCountry(null))).isEqualTo(fields("country"));
        assertThat(read(function(order -> {
                    try {
                        return Integer.parseInt(order.country());
                    } catch (NumberFormatException e) {
                        return order.id();
                    }
                })))
                .isEqualTo(fields("id", "country"));
    }

    @Test
    void purity() {
        assertThat(List.<OfOrder>of(
                        order -> COUNTRIES.contains(order.country()),
                        order -> NAMES[(int) order.id() % NAMES.length] + DIGITS[3],
                        order -> Arrays.asList(order.country().split(" ")),
                        order -> CODE.matcher(order.country()).matches(),
                        order -> order.country().split("-")[0].toLowerCase(Locale.ROOT),
                        order -> TimeUnit.MILLISECONDS.toDays(order.id()),
                        order -> String.format("%d", order.id())))
                .allMatch(LambdaAnalyzer::isPure);
        assertThat(List.<OfOrder>of(
                        order -> SEEN.contains(order.country()),
                        order -> SEEN.add(order.country()),
                        order -> BUFFER.get(),
                        order -> WRITTEN[0],
                        order -> WRITTEN[0]++,
                        order -> SHARED[0],
                        order -> Arrays.toString(order.id() > 0 ? SHARED : null),
                        order -> {
                            TimeUnit.MILLISECONDS.sleep(order.id());
                            return order;
                        },
                        order -> String.valueOf(order.tag()),
                        order -> "" + order.tag(),
                        order -> String.format("%s", order.tag()),
                        order -> COUNTRIES.contains(order.tag()),
                        Order::hashCode))
                .noneMatch(LambdaAnalyzer::isPure);
        assertThat(LambdaAnalyzer.whyOpaque(function(order -> Math.random()), null))
                .contains("calls Math.random");
    }

    record Shift(long id, DayOfWeek day) {}

    record Visit(long id, String country) {}

    @Test
    void aHashCodeThatDiffersBetweenExecutorsIsImpure() {
        assertThat(List.<OfOrder>of(
                        order -> order.country().hashCode(),
                        order -> Objects.hashCode(order.country()),
                        order -> Objects.hash(order.id(), order.country()),
                        order -> new Visit(order.id(), order.country()).hashCode(),
                        order -> String.format("%s", DayOfWeek.MONDAY)))
                .allMatch(LambdaAnalyzer::isPure);
        assertThat(List.<OfOrder>of(
                        order -> DayOfWeek.MONDAY.hashCode(),
                        order -> Objects.hashCode(DayOfWeek.MONDAY),
                        order -> Objects.hash(order.id(), DayOfWeek.MONDAY),
                        order -> new Shift(order.id(), DayOfWeek.MONDAY).hashCode(),
                        order -> String.format("%h", DayOfWeek.MONDAY),
                        order -> CODE.hashCode()))
                .noneMatch(LambdaAnalyzer::isPure);
    }

    static final class WithInitializer {
        static final int LIMIT = Integer.parseInt("not a number");

        static Object same(Object row) {
            return row;
        }

        private WithInitializer() {}
    }

    @Test
    void aCallThatMayThrowIsNotRemovable() {
        assertThat(LambdaAnalyzer.isRemovable((SerializableFunction<Object, Object>) row -> Pair.of(row, 1)))
                .isTrue();
        assertThat(LambdaAnalyzer.isRemovable((SerializableFunction<Object, Object>) WithInitializer::same))
                .isFalse();
        OfOrder divides = order -> 1 / order.id();
        assertThat(LambdaAnalyzer.isPure(divides)).isTrue();
        assertThat(LambdaAnalyzer.isRemovable(divides)).isFalse();
    }

    private static SerializableFunction<Object, Object> doubled(int times) {
        if (times == 0) {
            return row -> row;
        }
        SerializableFunction<Object, Object> inner = doubled(times - 1);
        return row -> inner.apply(inner.apply(Pair.of(row, row)));
    }

    @Test
    void exponentialFunctionsAndPlansAreCutOff() {
        assertThat(read(doubled(60))).isEqualTo(PartsRead.ALL);
        SerializableFunction<Pair<Object, Object>, Object> either =
                pair -> pair.left() == null ? pair.right() : pair.left();
        PartsRead read = PartsRead.ALL;
        for (int step = 0; step < 200; step++) {
            read = FunctionReads.of(either).read(read);
        }
        assertThat(read.isLargerThan(1_000)).isFalse();
    }

    @Test
    void theContentHashIsNotFollowed() {
        ContentHash hash = new ContentHash(new RecordedTask(0, 0).codecs());
        SerializableFunction<Object, Long> hashing = hash::of;
        assertThat(LambdaAnalyzer.whyOpaque(hashing, null)).contains("copies or hashes a mutable value");
    }
}
