package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.lambda.Decision.Branch;
import io.evenkeel.internal.lambda.Decision.Compared;
import io.evenkeel.internal.lambda.Decision.IsNull;
import io.evenkeel.internal.lambda.Decision.Matches;
import io.evenkeel.internal.lambda.Decision.Outcome;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The tree of a predicate has its tests in their order, and is unknown from the first operation on that may throw or has an effect. */
@SuppressWarnings({"NullAway", "BigDecimalEquals", "CompareToZero", "AlwaysThrows"}) // filters may do all of this
class DecisionTest {

    private static final LocalDate START = LocalDate.of(2026, 1, 3);
    private static final Limits LIMITS = new Limits(7);

    record Limits(int max) {}

    record Sale(
            int id,
            Long count,
            float price,
            char grade,
            boolean isOpen,
            String city,
            LocalDate day,
            BigDecimal amount,
            DayOfWeek weekday) {}

    private record Shape(String name, Class<?> valueType) implements InputShape {
        @Override
        public boolean isNullable() {
            return !valueType.isPrimitive() && valueType != Sale.class;
        }

        @Override
        public @Nullable InputShape part(String accessor) {
            int index = valueType.isRecord() ? PartsRead.accessors(valueType).indexOf(accessor) : -1;
            RecordComponent component = index < 0 ? null : valueType.getRecordComponents()[index];
            return component == null ? null : new Shape(component.getName(), component.getType());
        }
    }

    private static final InputShape SALES = new Shape("sale", Sale.class);

    private static String of(SerializablePredicate<Sale> predicate) {
        return text(LambdaAnalyzer.decision(predicate, SALES));
    }

    /** Prints a tree as {@code (test ? tree : tree)}, and a comparison with its sides, of which {@code N} is NaN. */
    private static String text(Decision decision) {
        if (!(decision instanceof Branch branch)) {
            return decision.toString().substring(0, 1);
        }
        String test = "other";
        if (branch.test() instanceof IsNull isNull) {
            test = ((Shape) isNull.value()).name() + " null";
        } else if (branch.test() instanceof Matches matches) {
            test = ((Shape) matches.value()).name() + " " + matches.match() + " " + matches.constant();
        } else if (branch.test() instanceof Compared compared) {
            StringBuilder sides = new StringBuilder();
            for (int side = 0; side < (compared.constant() instanceof Double ? 4 : 3); side++) {
                sides.append((compared.sides() >> side & 1) == 0 ? "" : "<=>N".substring(side, side + 1));
            }
            test = ((Shape) compared.value()).name() + " " + sides + " " + compared.constant();
        }
        return "(" + test + " ? " + text(branch.ifTrue()) + " : " + text(branch.ifFalse()) + ")";
    }

    @Test
    void numbersAreComparedWithLiteralsCapturedValuesAndStaticConstants() {
        Long boxed = Long.valueOf("3");
        short small = Short.parseShort("4");
        assertThat(of(sale -> sale.id() > 2)).isEqualTo("(id <= 2 ? F : T)");
        assertThat(of(sale -> 300 > sale.id() && sale.id() != 0)).isEqualTo("(id => 300 ? F : (id = 0 ? F : T))");
        assertThat(of(sale -> sale.id() < boxed)).isEqualTo("(id => 3 ? F : T)");
        assertThat(of(sale -> sale.id() == small)).isEqualTo("(id <> 4 ? F : T)");
        assertThat(of(sale -> sale.id() < LIMITS.max())).isEqualTo("(id => 7 ? F : T)");
        assertThat(of(sale -> sale.price() > 0.5)).isEqualTo("(price <=N 0.5 ? F : T)");
        assertThat(of(sale -> !(sale.price() <= 1))).isEqualTo("(price <= 1.0 ? F : T)");
    }

    @Test
    void theCompareMethodsOfNumbersPlaceNanLast() {
        assertThat(of(sale -> Integer.compare(2, sale.id()) < 0)).isEqualTo("(id <= 2 ? F : T)");
        assertThat(of(sale -> sale.count().compareTo(3L) < 0)).isEqualTo("(count null ? U : (count => 3 ? F : T))");
        assertThat(of(sale -> Double.compare(sale.price(), 0.5) > 0)).isEqualTo("(price <= 0.5 ? F : T)");
        assertThat(of(sale -> Double.compare(0.5, sale.price()) > 0)).isEqualTo("(price =>N 0.5 ? F : T)");
        assertThat(of(sale -> Double.compare(sale.price(), 0.0) < 0)).isEqualTo("U");
    }

    @Test
    void valuesThatChangeOnTheWayAreNotCompared() {
        assertThat(of(sale -> (byte) sale.id() > 2)).isEqualTo("(other ? F : T)");
        assertThat(of(sale -> (float) sale.id() > 2)).isEqualTo("(other ? F : T)");
        assertThat(of(sale -> -sale.id() > 2)).isEqualTo("(other ? F : T)");
        assertThat(of(sale -> sale.grade() > 2L)).isEqualTo("(other ? F : T)");
        assertThat(of(Sale::isOpen)).isEqualTo("(other ? T : F)");
        assertThat(of(sale -> sale.weekday() == DayOfWeek.MONDAY)).isEqualTo("(other ? F : T)");
        assertThat(of(sale -> sale.day().compareTo(START) > -5)).isEqualTo("(day null ? U : (other ? F : T))");
    }

    @Test
    void aNullIsTestedOnceAndFailsWhereItIsDereferenced() {
        assertThat(of(sale -> sale.count() < 3)).isEqualTo("(count null ? U : (count => 3 ? F : T))");
        assertThat(of(sale -> sale.count() != null && sale.count() < 3))
                .isEqualTo("(count null ? F : (count => 3 ? F : T))");
        assertThat(of(sale -> "a".equals(sale.city()) || sale.city() == null))
                .isEqualTo("(city null ? T : (city EQUALS a ? T : F))");
        assertThat(of(sale -> Objects.equals(sale.city(), "a"))).isEqualTo("(city null ? F : (city EQUALS a ? T : F))");
        assertThat(of(sale -> START.isBefore(sale.day()))).isEqualTo("(day null ? U : (day > 2026-01-03 ? T : F))");
    }

    @Test
    void constantsAreCreated() {
        assertThat(of(sale -> sale.day().isBefore(LocalDate.of(2026, 1, 4))))
                .isEqualTo("(day null ? U : (day < 2026-01-04 ? T : F))");
        assertThat(of(sale -> sale.amount().equals(new BigDecimal("0.50"))))
                .isEqualTo("(amount null ? U : (amount = 0.50 ? (other ? T : F) : F))");
        assertThat(of(sale -> sale.id() > 0 && sale.day().isBefore(LocalDate.parse("never"))))
                .isEqualTo("(id <= 0 ? F : U)");
    }

    @Test
    @SuppressWarnings({"CollectionIncompatibleType", "DistinctVarargsChecker"}) // filters may have such mistakes
    void aShortImmutableListIsComparedElementByElement() {
        List<Integer> ids = List.of(3, 5);
        List<Long> counts = List.of(7L);
        List<Integer> many = IntStream.range(0, 11).boxed().toList();
        List<Integer> mutable = new ArrayList<>(ids);
        assertThat(of(sale -> List.of("a", "b").contains(sale.city())))
                .isEqualTo("(city null ? U : (city EQUALS a ? T : (city EQUALS b ? T : F)))");
        assertThat(of(sale -> !ids.contains(sale.id()))).isEqualTo("(id = 3 ? F : (id = 5 ? F : T))");
        assertThat(of(sale -> counts.contains(sale.count()))).isEqualTo("(count null ? U : (count = 7 ? T : F))");
        assertThat(of(sale -> counts.contains(sale.id()))).isEqualTo("U");
        assertThat(of(sale -> many.contains(sale.id()))).isEqualTo("U");
        assertThat(of(sale -> mutable.contains(sale.id()))).isEqualTo("U");
        assertThat(of(sale -> Set.of("a", "a").contains(sale.city()))).isEqualTo("U");
    }

    private static boolean isPositive(int number) {
        return number > 0;
    }

    private record Not(SerializablePredicate<Sale> inner) implements SerializablePredicate<Sale> {
        @Override
        public boolean test(Sale sale) throws Exception {
            return !inner.test(sale);
        }
    }

    @Test
    void callsAreFollowedEachTime() {
        assertThat(of(new Not(sale -> sale.id() > 2))).isEqualTo("(id <= 2 ? T : F)");
        assertThat(of(sale -> Numbers.isPositive(sale.id() % 3) && !Numbers.isPositive(sale.id() % 5)))
                .isEqualTo("(other ? F : (other ? T : F))");
        assertThat(of(sale -> isPositive(sale.id())))
                .as("the class has a static initialiser")
                .isEqualTo("U");
    }

    private static final class Numbers {
        static boolean isPositive(int number) {
            return number > 0;
        }
    }

    private static final class Counter implements Serializable {
        int calls;
    }

    @Test
    void effectsFailuresAndLoopsEndAPath() {
        Counter counter = new Counter();
        assertThat(of(sale -> sale.id() > 2 && counter.calls++ < 0)).isEqualTo("(id <= 2 ? F : U)");
        assertThat(of(sale -> counter.calls++ < 0 && sale.id() > 2)).isEqualTo("U");
        assertThat(of(sale -> 6 / sale.id() > 1 && sale.id() > 3)).isEqualTo("U");
        assertThat(of(sale -> {
                    try {
                        return sale.count() > 0;
                    } catch (NullPointerException e) {
                        return false;
                    }
                }))
                .isEqualTo("(count null ? U : (count <= 0 ? F : T))");
        assertThat(of(sale -> {
                    int id = sale.id();
                    while (id > 9) {
                        id /= 10;
                    }
                    return id == 1;
                }))
                .isEqualTo("(id <= 9 ? (id <> 1 ? F : T) : U)");
        assertThat(counter.calls).isZero();
    }

    private static SerializablePredicate<Sale> parity(int depth) {
        if (depth == 0) {
            return Sale::isOpen;
        }
        SerializablePredicate<Sale> inner = parity(depth - 1);
        return sale -> inner.test(sale) ? inner.test(sale) : !inner.test(sale);
    }

    @Test
    void theNumberOfPathsIsBounded() {
        Decision decision = LambdaAnalyzer.decision(parity(4), SALES);
        assertThat(decision.tests().count()).isBetween(1L, 1_000L);
        assertThat(((Branch) decision).ifFalse()).isEqualTo(Outcome.UNKNOWN);
    }

    private static SerializablePredicate<Sale> above(int limit) {
        return sale -> sale.id() > limit;
    }

    @Test
    void onlyEqualCopiesShareADecision() {
        assertThat(LambdaAnalyzer.decision(above(1), SALES))
                .isSameAs(LambdaAnalyzer.decision(above(1), SALES))
                .isNotEqualTo(LambdaAnalyzer.decision(above(2), SALES));
    }
}
