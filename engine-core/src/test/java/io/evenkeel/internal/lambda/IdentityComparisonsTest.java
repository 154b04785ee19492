package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializablePredicate;
import java.time.DayOfWeek;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ReferenceEquality") // the subject of the test
class IdentityComparisonsTest {
    private static final String MISSING = "NA";

    private static final Predicate<String> CONSTANT_RULE = new IsMissing();

    private record Code(String name) {
        Code with(String other) {
            return other == name ? this : new Code(other);
        }

        @Override
        public boolean equals(Object other) {
            return this == other || (other instanceof Code code && name.equals(code.name));
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    private static final class IsMissing implements Predicate<String> {
        @Override
        public boolean test(String text) {
            return isMissing(text);
        }
    }

    private static boolean isMissing(String text) {
        return text == MISSING;
    }

    private static boolean areIn(SerializablePredicate<String> function) {
        return IdentityComparisons.areIn(function);
    }

    @Test
    void findsThemBehindImpureCodeAndInCapturedObjects() {
        Predicate<String> rule = new IsMissing();

        assertThat(areIn(IdentityComparisonsTest::isMissing)).isTrue();
        assertThat(areIn(text -> System.nanoTime() > 0 && isMissing(text))).isTrue();
        assertThat(areIn(text -> Stream.of(text).parallel().anyMatch(each -> each == MISSING)))
                .isTrue();
        assertThat(areIn(rule::test)).isTrue();
    }

    @Test
    void followsVirtualCallsToTheClassesThatAFunctionCanReach() {
        List<Predicate<String>> rules = List.of(new IsMissing());
        Code code = new Code("");

        assertThat(areIn(text -> CONSTANT_RULE.test(text))).isTrue();
        assertThat(areIn(text -> rules.get(0).test(text))).isTrue();
        assertThat(areIn(text -> Stream.of(text).anyMatch(new IsMissing()))).isTrue();
        assertThat(areIn(text -> code.with(text).name().isEmpty())).isTrue();
        assertThat(areIn(text -> code.name().equals(text))).isFalse();
    }

    private interface Rules {
        List<Predicate<String>> ALL = List.of(text -> text == MISSING);
    }

    @SuppressWarnings("ImmutableEnumChecker") // the lambda has no state
    private enum Rule implements Rules {
        NOT_AVAILABLE(text -> text == MISSING ? 1 : 0);

        final ToIntFunction<String> score;

        Rule(ToIntFunction<String> score) {
            this.score = score;
        }
    }

    @Test
    void followsTheLambdasInConstantsThatAreCalled() {
        Rule rule = Rule.NOT_AVAILABLE;

        assertThat(areIn(text -> rule.score.applyAsInt(text) > 0)).isTrue();
        assertThat(areIn(text -> Rule.ALL.get(0).test(text))).isTrue();
        assertThat(areIn(text -> rule.name().equals(text))).isFalse();
    }

    @Test
    void ignoresEnumsClassesAndTheShortcutOfEquals() {
        DayOfWeek[] days = DayOfWeek.values();

        assertThat(areIn(text -> DayOfWeek.valueOf(text) == DayOfWeek.MONDAY)).isFalse();
        assertThat(areIn(text -> days[text.length()] == days[0])).isFalse();
        assertThat(areIn(text -> text.getClass() == String.class)).isFalse();
        assertThat(areIn(text -> new Code(text).equals(new Code(MISSING)))).isFalse();
    }

    @Test
    void theStringOfAnArrayIsImpure() {
        SerializablePredicate<String> prints = text -> {
            Object characters = text.toCharArray();
            return String.valueOf(characters).endsWith("0");
        };

        assertThat(LambdaAnalyzer.isPure(prints)).isFalse();
    }
}
