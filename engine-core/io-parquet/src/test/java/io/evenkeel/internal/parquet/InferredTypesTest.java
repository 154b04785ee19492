package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.file.Condition;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import io.evenkeel.record.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.parquet.io.api.Binary;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Types that nobody declared keep the values of a file, also in a copy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InferredTypesTest {

    private static final String LONG_FRACTION = "0.12345678901234567890123";

    private final EngineSession session =
            EngineSession.builder().master("local[1]").build();

    @TempDir
    Path directory;

    record Wait(Duration v) {}

    @AfterAll
    void close() {
        session.close();
    }

    private String file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "input", ""), content)
                .toString();
    }

    private static String object(String value) {
        return "{\"v\":" + value + "}\n";
    }

    @ParameterizedTest
    @CsvSource({
        "2026-1-5, String",
        "5.1.2026, String",
        "2026/01/05, String",
        "2026-01-05 10:00:00, String",
        "2026-01-05T24:00:00Z, String",
        "2026-01-05T10:00:00+01:00, String",
        "2026-01-05, LocalDate",
        "10:00:00, LocalTime",
        "2026-01-05T10:00:00, LocalDateTime",
        "2026-01-05T10:00:00.000Z, Instant"
    })
    void aJsonStringIsTypedOnlyInItsCanonicalForm(String text, String type) throws IOException {
        assertThat(session.json(file(object('"' + text + '"'))).schema().typeOf("v"))
                .hasToString(type);
    }

    @Test
    void aPatternDeclaresTheFormOfJsonDates() throws IOException {
        assertThat(session.json(file(object("\"5.1.2026\"")))
                        .dateFormat("d.M.yyyy")
                        .schema())
                .hasToString("(v LocalDate)");
    }

    @ParameterizedTest
    @ValueSource(strings = {LONG_FRACTION, "123456789012345678901234.5"})
    void parquetHoldsInferredDecimals(String number) throws IOException {
        for (Dataset<Row> rows : List.of(
                session.csv(file("k,v\na," + number + "\nb,2\n")).records(),
                session.json(file(object(number) + object("2"))).records())) {
            String copy =
                    Files.createTempDirectory(directory, "copy").resolve("out").toString();
            ParquetFiles.write(rows, copy).saveRecords();
            BigDecimal first = new BigDecimal(number);
            assertThat(ParquetFiles.read(session, copy).records().collect())
                    .extracting(row -> row.getDecimal("v"))
                    .containsExactly(first, new BigDecimal(2).setScale(first.scale()));
        }
    }

    @Test
    void laterValuesThatContradictTheSampleAreNotSkipped() throws IOException {
        int sampled = 20_001;
        String longer = LONG_FRACTION + "45";
        String csv = file("k,v\n" + ("a," + LONG_FRACTION + "\n").repeat(sampled) + "b," + longer + "\n");
        String decimals = file(object(LONG_FRACTION).repeat(sampled) + object(longer));
        String dates = file(object("\"2026-01-05\"").repeat(sampled) + object("\"2026-1-5\""));
        String times = file(object("\"2026-01-05T10:00:00\"").repeat(sampled) + object("\"2026-01-05 10:00:00\""));
        for (Dataset<Row> rows : List.of(
                session.json(times).skipBadRows().records(),
                session.csv(csv).skipBadRows().records(),
                session.json(decimals).skipBadRows().records(),
                session.json(dates).skipBadRows().records())) {
            assertThatThrownBy(rows::count).hasMessageContainingAll("column 'v'", "inferred");
        }
    }

    @ParameterizedTest
    @CsvSource({"9007199254740993, 0.5, BigDecimal", "'\"2026-01-05\"', '\"x\"', String"})
    void theValuesOfAMapAreInferredTogether(String first, String others, String type) throws IOException {
        String map = IntStream.range(0, 250)
                .mapToObj(i -> "\"k" + i + "\":" + (i == 0 ? first : others))
                .collect(Collectors.joining(",", "{", "}"));
        Dataset<Row> rows = session.json(file(object(map))).records();
        assertThat(rows.schema()).hasToString("(v Map<String, " + type + ">)");
        assertThat(rows.first().toString()).contains("k0=" + first.replace("\"", ""));
    }

    @Test
    void anIntervalWithoutMonthsIsADuration() throws IOException {
        ParquetInput days = interval(0);
        assertThat(days.records(Wait.class).collect()).containsExactly(new Wait(Duration.parse("P2DT1.5S")));
        assertThat(days.schema()).hasToString("(v byte[])");
        assertThatThrownBy(() -> days.where(Condition.column("v").atLeast(Duration.ZERO))
                        .records(Wait.class)
                        .count())
                .hasMessageContaining("no order for an INTERVAL");
        assertThatThrownBy(() -> interval(1).records(Wait.class).collect()).hasMessageContaining("with months");
    }

    private ParquetInput interval(int months) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(12)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(months)
                .putInt(2)
                .putInt(1500);
        Path file = GroupFile.write(
                directory.resolve("interval" + months),
                "required fixed_len_byte_array(12) v (INTERVAL);",
                row -> row.add("v", Binary.fromConstantByteArray(bytes.array())));
        return ParquetFiles.read(session, file.toString());
    }
}
