package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Predicates compare timestamps by their instants, whatever the classes and offsets of column and constant. */
class TimestampPredicatesTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    Path directory;

    record Row(long id, Instant instant, OffsetDateTime offset, ZonedDateTime zoned) {}

    private static Row row(long seconds) {
        Instant time = NOON.plusSeconds(seconds);
        return new Row(seconds, time, time.atOffset(ZoneOffset.ofHours(-5)), time.atZone(ZoneId.of("Asia/Tokyo")));
    }

    @Test
    void theSameInstantWithAnotherOffsetIsEqual() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            Dataset<Row> rows = session.of(LongStream.of(-1, 0, 1)
                    .mapToObj(TimestampPredicatesTest::row)
                    .toList());
            rows.writeCsv(directory + "/c").saveRecords(Row.class);
            rows.writeJson(directory + "/j").saveRecords(Row.class);
            ParquetFiles.write(rows, directory + "/p").saveRecords(Row.class);

            check(where -> session.csv(directory + "/c").where(where).records(Row.class));
            check(where -> session.json(directory + "/j").where(where).records(Row.class));
            check(where ->
                    ParquetFiles.read(session, directory + "/p").where(where).records(Row.class));
        }
    }

    private static void check(Function<Condition, Dataset<Row>> read) {
        List<Object> constants = List.of(
                NOON,
                NOON.atOffset(ZoneOffset.ofHours(1)),
                NOON.atZone(ZoneId.of("Europe/Paris")),
                "2026-01-01T13:00:00+01:00");
        for (String name : List.of("instant", "offset", "zoned")) {
            for (Object constant : constants) {
                assertThat(read.apply(column(name).equalTo(constant)).collect())
                        .as("%s = %s", name, constant)
                        .containsExactly(row(0));
                assertThat(read.apply(column(name).lessThan(constant)).collect())
                        .as("%s < %s", name, constant)
                        .containsExactly(row(-1));
            }
        }
    }
}
