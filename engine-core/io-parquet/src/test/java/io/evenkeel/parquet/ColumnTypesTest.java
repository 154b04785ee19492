package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Decimal;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColumnTypesTest {
    record Row(
            BigDecimal free,
            @Decimal(precision = 12, scale = 2) BigDecimal declared,
            UUID id,
            LocalTime time) {}

    @Test
    void decimalsAndSparkCompatibleTypesComeBackEqual(@TempDir Path directory) {
        Row row = new Row(new BigDecimal("19.990"), new BigDecimal("-7.50"), new UUID(1, 2), LocalTime.NOON);
        String out = directory.resolve("out").toString();
        try (EngineSession session = EngineSession.builder().build()) {
            ParquetFiles.write(session.of(List.of(row)), out).sparkCompatible().saveRecords(Row.class);
            assertThat(ParquetFiles.read(session, out).records(Row.class).collect())
                    .containsExactly(row);
            assertThat(ParquetFiles.read(session, out).rows("time").collect()).containsExactly(List.of("12:00:00"));
        }
    }
}
