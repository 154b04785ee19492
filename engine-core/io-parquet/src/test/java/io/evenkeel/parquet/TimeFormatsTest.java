package io.evenkeel.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patterns, epoch numbers and time zones in CSV and JSON. */
class TimeFormatsTest {

    private static final ZoneId PARIS = ZoneId.of("Europe/Paris");
    private static final Event EVENT = new Event(
            LocalDate.of(2026, 7, 3),
            Instant.parse("2026-07-03T10:00:00.250Z"),
            LocalDateTime.parse("2026-07-03T12:00"));

    record Event(LocalDate day, Instant at, LocalDateTime local) {}

    @TempDir
    Path directory;

    private final EngineSession session = EngineSession.builder()
            .master("local[1]")
            .config("spark.sql.session.timeZone", "Europe/Paris")
            .build();

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void patternsAreWrittenAndRead() throws Exception {
        String pattern = "d MMM yyyy hh:mm:ss.SSS a";
        events().writeCsv(path("csv"))
                .dateFormat("yyyy-dd-MM")
                .timestampFormat(pattern)
                .saveRecords(Event.class);
        assertThat(lastLine("csv")).isEqualTo("2026-03-07,3 Jul 2026 12:00:00.250 PM,3 Jul 2026 12:00:00.000 PM");
        assertThat(session.csv(path("csv"))
                        .dateFormat("yyyy-dd-MM")
                        .timestampFormat(pattern)
                        .records(Event.class)
                        .collect())
                .containsExactly(EVENT, EVENT);
        assertThat(session.csv(path("csv"))
                        .dateFormat("yyyy-dd-MM")
                        .where(column("day").equalTo(EVENT.day()))
                        .maps()
                        .count())
                .isEqualTo(2);
        events().writeJson(path("json"))
                .dateFormat("yyyy-dd-MM")
                .timestampFormat(pattern)
                .save();
        assertThat(session.json(path("json"))
                        .dateFormat("yyyy-dd-MM")
                        .timestampFormat(pattern)
                        .where(column("day").equalTo(EVENT.day()))
                        .records(Event.class)
                        .collect())
                .containsExactly(EVENT, EVENT);
    }

    @Test
    void epochNumbersAreWrittenAndRead() throws Exception {
        events().writeJson(path("json")).epochUnit(ChronoUnit.MILLIS).saveRecords(Event.class);
        assertThat(lastLine("json")).isEqualTo("{\"day\":\"2026-07-03\",\"at\":1783072800250,\"local\":1783072800000}");
        assertThat(session.json(path("json"))
                        .epochUnit(ChronoUnit.MILLIS)
                        .records(Event.class)
                        .collect())
                .containsExactly(EVENT, EVENT);
        assertThatThrownBy(() -> session.json(path("json")).records(Event.class).collect())
                .hasMessageContaining("epochUnit");
        events().writeCsv(path("csv"))
                .epochUnit(ChronoUnit.SECONDS)
                .timeZone(ZoneOffset.UTC)
                .saveRecords(Event.class);
        assertThat(lastLine("csv")).isEqualTo("2026-07-03,1783072800.25,1783080000");
        assertThat(session.csv(path("csv"))
                        .epochUnit(ChronoUnit.SECONDS)
                        .timeZone(ZoneOffset.UTC)
                        .records(Event.class)
                        .collect())
                .containsExactly(EVENT, EVENT);
    }

    @Test
    void theSessionTimeZoneFillsInMissingOffsets() throws Exception {
        Files.writeString(
                Path.of(path("in.csv")), "day,at,local\n2026-07-03,2026-07-03 12:00:00.25,2026-07-03T10:00:00Z\n");
        assertThat(session.csv(path("in.csv")).records(Event.class).collect()).containsExactly(EVENT);
        events().writeCsv(path("csv")).saveRecords(Event.class);
        assertThat(lastLine("csv")).isEqualTo("2026-07-03,2026-07-03T12:00:00.250+02:00,2026-07-03T12:00:00");
        assertThat(session.csv(path("csv")).timeZone(PARIS).records(Event.class).collect())
                .containsExactly(EVENT, EVENT);
    }

    @Test
    void lookAlikeFieldsAreRejectedByWritersAndReaders() {
        for (String pattern : List.of("yyyy-MM-DD", "DD MMM yyyy", "YYYY-MM-dd", "YYYY-MM-dd ww", "yyyy-'W'ww")) {
            assertThatThrownBy(() -> events().writeCsv(path("out")).dateFormat(pattern))
                    .hasMessageContaining("invalid pattern");
            assertThatThrownBy(() -> events().writeJson(path("out")).timestampFormat(pattern))
                    .hasMessageContaining("invalid pattern");
            assertThatThrownBy(() -> session.csv("any").dateFormat(pattern)).hasMessageContaining("invalid pattern");
        }
    }

    @Test
    void daysOfTheYearAndWeeksAreWritten() throws Exception {
        events().writeCsv(path("csv"))
                .dateFormat("yyyy-DDD")
                .timestampFormat("YYYY-'W'ww yyyy-MM-dd 'D'D")
                .saveRecords(Event.class);
        assertThat(lastLine("csv")).startsWith("2026-184,2026-W27 2026-07-03 D184,");
    }

    @Test
    void wrongPatternsAndValuesAreRejected() throws Exception {
        for (String pattern : List.of(
                "YYYY-MM-dd",
                "yyyy-mm-dd",
                "yyyy-MM-dd hh:mm",
                "yyyy-MM W",
                "yyyy-MM ww",
                "yyyy-MM EEE",
                "yyyy-MM F",
                "{")) {
            assertThatThrownBy(() -> session.csv("any").timestampFormat(pattern))
                    .hasMessageContaining("invalid pattern");
        }
        Files.writeString(Path.of(path("in.csv")), "day,at,local\n30.02.2026,,\n");
        assertThatThrownBy(() -> session.csv(path("in.csv"))
                        .dateFormat("dd.MM.yyyy")
                        .records(Event.class)
                        .collect())
                .hasMessageContaining("does not match the pattern dd.MM.yyyy");
    }

    private Dataset<Event> events() {
        return session.of(List.of(EVENT, EVENT)).coalesce(1);
    }

    private String lastLine(String output) {
        List<String> lines = session.textFile(path(output)).collect();
        return lines.get(lines.size() - 1);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
