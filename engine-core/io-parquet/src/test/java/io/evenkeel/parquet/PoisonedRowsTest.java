package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PoisonedRowsTest {

    record Rate(long id, @Decimal(precision = 2, scale = 2) BigDecimal share) {}

    @Test
    void prunedDecimalsFitTheSchema(@TempDir Path temp) {
        String path = temp.resolve("rates").toString();
        List<Rate> rates = LongStream.range(0, 12_000)
                .mapToObj(id -> new Rate(id, BigDecimal.valueOf(id % 100, 2)))
                .toList();
        try (EngineSession session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.optimizer.poisonPrunedColumns", "true")
                .build()) {
            ParquetFiles.write(session.of(rates).coalesce(2), path).saveRecords(Rate.class);
            Dataset<Row> sorted = ParquetFiles.read(session, path).records().sortBy(row -> row.getLong("id"));
            assertThat(sorted.toRecords(Rate.class).collect()).isEqualTo(rates);
        }
    }
}
