package io.evenkeel.internal.lambda;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializableFunction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The methods of an optional are as pure as the functions that they get. */
class OptionalCallsTest {
    record Click(Optional<String> os, String url, long time, Optional<StringBuilder> note) {}

    private interface OfClick extends SerializableFunction<Click, @Nullable Object> {}

    private static final List<String> SEEN = new ArrayList<>();

    private static List<String> read(OfClick function) {
        return FunctionReads.of(function).read(PartsRead.ALL).parts().keySet().stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .sorted()
                .toList();
    }

    @Test
    void chainsOfPureFunctionsArePure() {
        assertThat(List.<OfClick>of(
                        Objects::nonNull,
                        click -> click.os().orElse("none").length(),
                        click ->
                                click.os().filter(os -> !os.equals(click.url())).isPresent(),
                        click -> Optional.ofNullable(click.url())
                                .map(String::strip)
                                .orElseGet(() -> "t" + click.time()),
                        click -> click.os()
                                .flatMap(os -> Optional.of(os.length()))
                                .orElseThrow()))
                .allMatch(LambdaAnalyzer::isPure);
    }

    @Test
    void effectsOfTheirFunctionsAndOfTheValueCount() {
        assertThat(List.<OfClick>of(
                        click -> click.os().filter(SEEN::add),
                        click -> click.os().map(os -> SEEN.add(os)),
                        click -> click.os().orElseGet(() -> "r" + Math.random()),
                        click -> click.note().map(note -> note.append('x')),
                        click -> click.note().orElseThrow().append('x'),
                        click -> click.note().toString(),
                        click -> {
                            int[] calls = {0};
                            return (IntSupplier) () -> calls[0]++;
                        }))
                .noneMatch(LambdaAnalyzer::isPure);
    }

    @Test
    void theFieldsThatTheirFunctionsUseAreRead() {
        assertThat(read(click -> click.os().isEmpty())).containsExactly("os");
        assertThat(read(click -> click.os().map(os -> os + click.time()).orElse(click.url())))
                .containsExactly("os", "time", "url");
        assertThat(LambdaAnalyzer.isRemovable((OfClick) click -> click.os().orElseThrow()))
                .isFalse();
    }

    @Test
    void aWrappedRowIsReadAsFarAsItIsUsed() {
        assertThat(read(click -> Optional.ofNullable(click)
                        .filter(it -> it.time() > 0)
                        .map(Click::url)
                        .orElse("")))
                .containsExactly("time", "url");
        assertThat(read(click -> Optional.of(click).map(Click::url).isPresent()))
                .containsExactly("url");
        assertThat(read(click -> Objects.requireNonNull(click, click.url()).time()))
                .containsExactly("time", "url");
        assertThat(List.<OfClick>of(
                        Optional::of,
                        click -> Optional.of(click).hashCode(),
                        click -> Optional.of(click).flatMap(Click::os)))
                .allMatch(function ->
                        FunctionReads.of(function).read(PartsRead.ALL).isAll());
    }
}
