package io.evenkeel.perf.skew;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SkewTableTest {

    @Test
    void aHotKeyBeforeAnAggregationIsBalanced() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        boolean isRight = SkewTable.print(
                SkewTable.Options.parse(List.of("--rows", "50000", "--cores", "12", "join-then-sum")),
                new PrintStream(bytes, true, StandardCharsets.UTF_8));

        assertThat(isRight).isTrue();
        assertThat(bytes.toString(StandardCharsets.UTF_8)).containsPattern("join-then-sum +0\\.[7-9][0-9] +0\\.18");
    }

    @Test
    void wrongArgumentsAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SkewTable.Options.parse(List.of("--cores", "0")))
                .withMessageContaining("--cores needs an integer of at least 1");
    }
}
