package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RowType;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class SingleRowTest {

    @Test
    void emptyStringsDoNotAccumulate() {
        SingleRow row = new SingleRow(
                RowType.of(CodecRegistry.forImmutable(String.class).orElseThrow()));
        for (int i = 0; i < 20_000; i++) {
            row.of("");
        }
        Batch last = Objects.requireNonNull(row.of(""));
        assertThat(last.value(0)).isEqualTo("");
        assertThat(last.column(0).dictionary().size()).isLessThan(5_000);
    }
}
