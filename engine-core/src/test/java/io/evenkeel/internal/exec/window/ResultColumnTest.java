package io.evenkeel.internal.exec.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.vector.Batch;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

final class ResultColumnTest {

    private final ResultColumn column =
            new ResultColumn(new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty())));

    private int fill(Object result) {
        column.clear();
        for (int row = 0; row < Batch.MAX_ROWS && column.accepts(result); row++) {
            column.add(result);
        }
        return column.build().size();
    }

    @Test
    void limitsTheBytesOfLongDecimals() {
        assertThat(fill(new BigDecimal("1.000123").pow(10_000))).isBetween(1, 20);
        assertThat(fill(new BigDecimal("1.25"))).isEqualTo(Batch.MAX_ROWS);
    }
}
