package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.format.table.LegacyCalendar;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.NanoTime;
import org.apache.parquet.schema.MessageTypeParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files in the hybrid Julian and Gregorian calendar have the values that Spark reads from them (SPARK-31404). */
class LegacyCalendarTest {
    private static final ZoneId LOS_ANGELES = ZoneId.of("America/Los_Angeles");
    private static final LocalDate STORED_DAY = LocalDate.of(1500, 6, 25);
    private static final LocalDate DAY = LocalDate.of(1500, 6, 15);
    private static final Instant STORED_TIME = Instant.parse("1500-06-25T20:00:00.000123Z");

    /** Noon in local mean time, which is 7:52:58 behind UTC. */
    private static final Instant TIME = Instant.parse("1500-06-15T19:52:58.000123Z");

    @TempDir
    private Path directory;

    record Row(LocalDate day, Instant micros, Instant int96) {}

    @Test
    void datesKeepTheirFields() {
        assertThat(rebased("1582-10-15")).isEqualTo("1582-10-15");
        assertThat(rebased("1582-10-14")).isEqualTo("1582-10-04");
        assertThat(rebased("0000-12-30")).isEqualTo("0001-01-01");
        assertThat(rebased("1000-03-06")).as("the Julian February 29").isEqualTo("1000-03-01");
    }

    private static String rebased(String day) {
        return LegacyCalendar.rebase(LocalDate.parse(day), ZoneOffset.UTC).toString();
    }

    @Test
    void aLocalTimeThatOccursTwiceIsTheLaterOne() {
        Instant standardTime = Instant.parse("1883-11-18T20:00:00Z");
        assertThat(LegacyCalendar.rebase(standardTime, LOS_ANGELES)).isEqualTo(standardTime);
        assertThat(LegacyCalendar.rebase(standardTime.minusSeconds(1), LOS_ANGELES))
                .isEqualTo(standardTime.minusSeconds(423));
    }

    @Test
    void theFooterDecidesWhichColumnsAreRebased() throws Exception {
        Row legacy = new Row(DAY, TIME, TIME);
        assertThat(GroupFile.read(file(1, "2.4.8"), Row.class)).containsExactly(legacy);
        assertThat(GroupFile.read(file(1, "3.0.3"), Row.class)).containsExactly(new Row(STORED_DAY, STORED_TIME, TIME));
        assertThat(GroupFile.read(file(1, "3.5.3"), Row.class))
                .containsExactly(new Row(STORED_DAY, STORED_TIME, STORED_TIME));
        assertThat(GroupFile.read(file(1, "3.5.3", "legacyDateTime"), Row.class))
                .containsExactly(new Row(DAY, TIME, STORED_TIME));
        assertThat(GroupFile.read(file(1, "4.0.0", "legacyDateTime", "legacyINT96"), Row.class))
                .containsExactly(legacy);
    }

    @Test
    void aggregationsAndConditionsSeeRebasedValues() throws Exception {
        String file = file(5000, "2.4.8").toString();
        try (EngineSession session = EngineSession.builder().build()) {
            ParquetInput input = ParquetFiles.read(session, file);
            assertThat(input.records(Row.class)
                            .filter(row -> row.day().equals(DAY)
                                    && row.micros().equals(TIME)
                                    && row.int96().equals(TIME))
                            .count())
                    .isEqualTo(5000);
            assertThat(input.where(column("day")
                                    .equalTo(DAY)
                                    .and(column("micros").equalTo(TIME)))
                            .records(Row.class)
                            .count())
                    .isEqualTo(5000);
        }
    }

    private Path file(int rows, String version, String... flags) throws IOException {
        Map<String, String> footer = new HashMap<>();
        footer.put("org.apache.spark.version", version);
        footer.put("org.apache.spark.timeZone", LOS_ANGELES.getId());
        List.of(flags).forEach(flag -> footer.put("org.apache.spark." + flag, ""));
        Consumer<Group> row = group -> group.append("day", (int) STORED_DAY.toEpochDay())
                .append("micros", STORED_TIME.getEpochSecond() * 1_000_000 + 123)
                .append("int96", new NanoTime((int) STORED_DAY.toEpochDay() + 2_440_588, 72_000_000_123_000L));
        return GroupFile.write(
                directory.resolve(version + flags.length + ".parquet"),
                MessageTypeParser.parseMessageType("message row { required int32 day (DATE);"
                        + " required int64 micros (TIMESTAMP(MICROS,true)); required int96 int96; }"),
                Collections.nCopies(rows, row),
                options -> options.withExtraMetaData(footer));
    }
}
