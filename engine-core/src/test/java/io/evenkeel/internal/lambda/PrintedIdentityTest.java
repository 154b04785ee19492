package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import java.time.DayOfWeek;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A function is impure if an identity hash code can get into its result. */
@SuppressWarnings({"UnnecessaryStringBuilder", "StringSplitter"}) // the functions are only analysed
final class PrintedIdentityTest {

    record Holder(Object content) {}

    private static List<Integer> withPurity(boolean isPure, List<SerializableFunction<String, ?>> functions) {
        return functions.stream()
                .filter(function -> LambdaAnalyzer.isPure(function) == isPure)
                .map(functions::indexOf)
                .toList();
    }

    private static List<Object> listOf(Object element) {
        List<Object> list = new ArrayList<>();
        list.add(element);
        return list;
    }

    private static Object either(String text) {
        return text.isEmpty() ? text : text.toCharArray();
    }

    private static Object replaced(String text) {
        List<Object> list = listOf(text);
        list.set(0, text.split(","));
        return list;
    }

    private static Object array(String text) {
        return text.split(",");
    }

    @Test
    @SuppressWarnings("HashCodeInObjectsHash") // as users write it
    void printingAnIdentityIsImpure() {
        List<SerializableFunction<String, ?>> functions = List.of(
                text -> "" + listOf(array(text)),
                text -> listOf(array(text)).toString(),
                text -> String.valueOf(listOf(listOf(array(text)))),
                text -> new ArrayList<>(listOf(array(text))).toString(),
                text -> replaced(text).toString(),
                text -> new StringBuilder().append(listOf(array(text))).toString(),
                text -> new StringBuilder().insert(0, array(text)).toString(),
                text -> Objects.toString(array(text), ""),
                text -> "" + either(text),
                text -> String.valueOf(either(text)),
                text -> String.format("%s %s", text, array(text)),
                text -> String.format(Locale.ROOT, "%s", listOf(array(text))),
                text -> "%s".formatted(array(text)),
                text -> String.format("%h", listOf(new StringBuilder(text))),
                text -> "%1$8H".formatted(DayOfWeek.valueOf(text)),
                text -> String.format(text, DayOfWeek.MONDAY),
                text -> "" + TemporalAdjusters.next(DayOfWeek.valueOf(text)),
                text -> new AssertionError(array(text)),
                text -> listOf(array(text)).hashCode(),
                text -> Objects.hash(listOf(array(text))),
                text -> "" + List.of(array(text)),
                text -> "" + Arrays.asList(array(text), text),
                text -> "" + Optional.of(array(text)),
                text -> "" + new Holder(array(text)),
                text -> new Holder(array(text)).hashCode(),
                text -> "" + listOf(new Object()),
                text -> Stream.of(array(text)).map(String::valueOf).toList());

        assertThat(withPurity(true, functions)).isEmpty();
    }

    @Test
    void printingValuesIsPure() {
        List<SerializableFunction<String, ?>> functions = List.of(
                text -> "" + listOf(text),
                text -> listOf(listOf(text)).toString(),
                text -> text + listOf(array(text)).size(),
                text -> String.valueOf(text.toCharArray()),
                text -> new StringBuilder().append(text.toCharArray()).toString(),
                text -> String.join("-", text.split(",")),
                text -> String.format("%s has %h", text, text),
                text -> String.format("%s: 5%% higher", DayOfWeek.valueOf(text)),
                text -> String.format("%s %s", (Object[]) text.split(",")));

        assertThat(withPurity(false, functions)).isEmpty();
    }
}
