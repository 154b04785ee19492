package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableBiConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What is found out of the code of functions on pairs, and what is not. */
class FunctionReadsTest {

    record Row(String word, int number, @Nullable Row inner) {}

    private static final String ROW = Row.class.getName() + ".";

    private static final String NUMBER = "number";

    private interface OfPair extends SerializableFunction<Pair<Row, Row>, @Nullable Object> {}

    /** What is looked at, as text: {@code left.word right} for a component of the left record and the whole right one. */
    private static String read(Object function, PartsRead ofGiven) {
        List<String> texts = new ArrayList<>();
        add("", FunctionReads.of(function).read(ofGiven), texts);
        return String.join(" ", texts.stream().sorted().toList());
    }

    private static void add(String name, PartsRead read, List<String> texts) {
        if (read.parts().isEmpty()) {
            texts.add((name.isEmpty() ? "it" : name) + (read.isAll() ? "" : "?"));
        }
        read.parts().forEach((accessor, part) -> {
            String shown = accessor.startsWith(ROW) ? accessor.substring(ROW.length()) : accessor;
            add(name.isEmpty() ? shown : name + "." + shown, part, texts);
        });
    }

    private static String read(OfPair function) {
        return read(function, PartsRead.ALL);
    }

    private static SerializableToLongFunction<Pair<Row, Row>> number(
            SerializableToLongFunction<Pair<Row, Row>> number) {
        return number;
    }

    @Test
    void componentsOfBothSides() {
        assertThat(read(both -> both.left().number())).isEqualTo("key.number");
        assertThat(read(both -> both.left().number() + both.value().word())).isEqualTo("key.number value.word");
        assertThat(read(both -> both.left().word().length() > 3 ? both.right().number() : 0))
                .isEqualTo("key.word value.number");
        assertThat(read(both -> 7)).isEqualTo("it?");
        SerializableToLongFunction<Pair<Row, Row>> held =
                number(both -> both.right().number());
        assertThat(read(both -> held.applyAsLong(both))).isEqualTo("value.number");
        SerializableFunction<Row, String> word = Row::word;
        assertThat(read(both -> word.apply(both.left()) + "!")).isEqualTo("key.word");
        assertThat(read(both -> both.left() == null ? "" : word.apply(both.left())))
                .contains("key");
    }

    private static int sum(Row row, int more) {
        return row.number() + more;
    }

    private static String longer(Row row) {
        if (row.number() > 3) {
            return row.word() + "!";
        }
        return "";
    }

    private static Row same(Row row) {
        return row;
    }

    private static Object either(Pair<Row, Row> both) {
        return both.left() == null ? both.right().number() : both.left().word();
    }

    @Test
    void staticMethodsAreLookedInto() {
        assertThat(read(both -> sum(both.left(), 3))).isEqualTo("key.number");
        assertThat(read(both -> both.right().number() > 2 ? longer(both.left()) : ""))
                .isEqualTo("key.number key.word value.number");
        assertThat(read(both -> new Pair<>(longer(both.left()), both.right().number())))
                .isEqualTo("key.number key.word value.number");
        assertThat(read(both -> same(both.right()).number())).isEqualTo("value.number");
        assertThat(read(both -> either(both))).isEqualTo("key.word value.number");
        assertThat(read(both -> either(new Pair<>(both.right(), both.left())))).isEqualTo("key.number value.word");
        assertThat(read(both -> String.valueOf(both.left()))).isEqualTo("key");
    }

    @Test
    void variablesAndConditions() {
        assertThat(read(both -> {
                    Row left = both.left();
                    Row right = both.right();
                    if (right == null) {
                        return left.number();
                    }
                    return left.number() + right.word();
                }))
                .isEqualTo("key.number value.word");
        assertThat(read(both -> both.right() == null)).isEqualTo("value?");
        assertThat(read(both -> (both.left() == null ? both.right() : both.left()).number()))
                .isEqualTo("key.number value.number");
        assertThat(read(both -> {
                    Row row = both.left();
                    for (int i = 0; i < 3; i++) {
                        row = both.right();
                    }
                    return row.number();
                }))
                .isEqualTo("key.number value.number");
        SerializablePredicate<Pair<Row, Row>> condition =
                both -> both.left().number() > 3 && both.right().number() < 7;
        assertThat(read(condition, PartsRead.ALL)).isEqualTo("key.number value.number");
    }

    @Test
    void whatIsGivenOnIsLookedAtAsFarAsItIsThere() {
        PartsRead number = PartsRead.of(ROW + NUMBER, PartsRead.ALL);
        assertThat(read((OfPair) Pair::left, number)).isEqualTo("key.number");
        assertThat(read((OfPair) both -> both.right(), number)).isEqualTo("value.number");
        assertThat(read(new SameValue(), number)).isEqualTo("number");
        OfPair turned = both -> new Pair<>(both.right(), both.left());
        assertThat(read(turned, PartsRead.of("key", number))).isEqualTo("key? value.number");
        OfPair made = both -> Pair.of(both.right().word(), both.left());
        assertThat(read(made, PartsRead.of("value", number))).isEqualTo("key.number value?");
        assertThat(read(made, PartsRead.NOTHING)).isEqualTo("key? value?");
    }

    @Test
    void allIsLookedAtWhereItGoesOn() {
        List<Object> seen = new ArrayList<>();
        assertThat(read(both -> both)).isEqualTo("it");
        assertThat(read(both -> both.toString())).isEqualTo("key value");
        assertThat(FunctionReads.of((OfPair) Pair::hashCode).read(PartsRead.ALL).key())
                .isSameAs(PartsRead.ALL);
        assertThat(read(both -> List.of(both.left()))).isEqualTo("key");
        assertThat(read(both -> "" + both.left())).isEqualTo("key");
        assertThat(read(both -> Objects.requireNonNull(both.left()).number())).isEqualTo("key.number");
        assertThat(read(both -> seen.add(both))).isEqualTo("it");
        assertThat(read(both -> {
                    both = new Pair<>(both.right(), both.left());
                    return both.left().number();
                }))
                .contains("value");
        SerializableFunction<Row, Object> one = Row::word;
        SerializableFunction<Row, Object> other = Row::number;
        boolean isOne = seen.isEmpty();
        assertThat(read(both -> (isOne ? one : other).apply(both.left()))).isEqualTo("key.number key.word");
    }

    private interface OfGroup extends SerializableFunction<Iterable<Row>, @Nullable Object> {}

    private static String readOfGroup(OfGroup function) {
        return read(function, PartsRead.ALL);
    }

    @Test
    void anInnerLambdaReadsCapturedRowsOnlyThroughItsBody() {
        assertThat(read(both -> Stream.of(1, 2).map(n -> n * both.left().number())))
                .isEqualTo("key.number");
        assertThat(read(both -> Optional.<String>empty().orElseGet(both.right()::word)))
                .isEqualTo("value.word");
        assertThat(read(both -> Stream.of(1)
                        .flatMap(n -> Stream.of(n).map(m -> both.left().word() + m))))
                .isEqualTo("key.word");
        assertThat(read(both -> Stream.of(1).map(n -> both.left()))).isEqualTo("key");
        assertThat(read(both ->
                        (Supplier<String> & Serializable) () -> both.left().word()))
                .as("it can be serialized with all that it captures")
                .isEqualTo("it");
    }

    @Test
    void forEachReadsOfTheElementsWhatItsActionReads() {
        assertThat(readOfGroup(group -> {
                    int[] sum = {0};
                    group.forEach(row -> sum[0] += row.number());
                    return sum[0];
                }))
                .isEqualTo("each.number");
        assertThat(readOfGroup(group -> {
                    List<String> words = new ArrayList<>();
                    group.iterator().forEachRemaining(row -> words.add(row.word()));
                    return words;
                }))
                .isEqualTo("each.word");
    }

    @Test
    void mapMultiReadsWhatItPassesToItsConsumer() {
        SerializableBiConsumer<Pair<Row, Row>, Consumer<Object>> function = (both, out) -> {
            out.accept(both.left().word());
            out.accept(both.right());
        };
        assertThat(read(function, PartsRead.ALL)).isEqualTo("key.word value");
    }

    @Test
    void elementsOfGroups() {
        assertThat(readOfGroup(group -> {
                    int sum = 0;
                    for (Row row : group) {
                        sum += row.number() > 3 ? row.word().length() : 0;
                    }
                    return sum;
                }))
                .contains("each.number", "each.word")
                .doesNotContain("it", "inner");
        assertThat(readOfGroup(group -> {
                    Row largest = null;
                    for (Row row : group) {
                        largest = largest == null || row.number() > largest.number() ? row : largest;
                    }
                    return largest == null ? "" : largest.word();
                }))
                .isEqualTo("each.number each.word");
        assertThat(readOfGroup(group -> group.iterator().hasNext())).isEqualTo("each?");
        assertThat(readOfGroup(group -> group.iterator().next())).isEqualTo("each");
    }
}
