package io.evenkeel.internal.format.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.file.BadRow;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.BadRows;
import io.evenkeel.internal.format.text.FieldType;
import io.evenkeel.stats.CollectionAccumulator;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records are what the texts of their fields say, however these are written and whatever stood there before. */
class BoundRecordTest {

    @TempDir
    Path directory;

    record Mixed(
            @Nullable String name,
            int number,
            long large,
            short medium,
            byte small,
            double ratio,
            float part,
            boolean truth,
            char letter,
            @Nullable Integer boxed,
            @Nullable LocalDate day) {}

    private static final RecordComponent[] COMPONENTS = Mixed.class.getRecordComponents();
    private static final String[][] TEXTS = {
        {"a", "b\"c", "x,y", " a ", "", "long enough to be kept nowhere", "a", "-1", "naïve"},
        {"0", "-7", "+7", " 7 ", "7.0", "2147483647", "-2147483648", "1e3"},
        {"0", "-9223372036854775808", "9223372036854775807", "12"},
        {"-32768", "32767", "5"},
        {"-128", "127", "5"},
        {"0.1", "-0.0", "5", "1e300", "3.141592653589793", "123456789.123456789", "NaN", ".5", "4."},
        {"0.1", "16777217", "3"},
        {"true", "FALSE", "false"},
        {"x", "é"},
        {"", "-1", "7", "7.0"},
        {"", "2026-02-28", "1999-12-31"}
    };

    @Test
    @Tag("scaled")
    void recordsAreWhatTheirTextsSay() {
        Seeds.each(BoundRecordTest.class.getName(), Scale.of(2, 5), seed -> {
            Random random = new Random(seed);
            boolean hasWord = random.nextBoolean();
            List<Mixed> expected = new ArrayList<>();
            StringBuilder file =
                    new StringBuilder("name,number,large,medium,small,ratio,part,truth,letter,boxed,day\n");
            for (int row = 0; row < 8000; row++) {
                @Nullable Object[] values = new Object[TEXTS.length];
                for (int i = 0; i < TEXTS.length; i++) {
                    String text = TEXTS[i][random.nextInt(TEXTS[i].length)];
                    boolean isQuoted = text.contains("\"") || text.contains(",") || random.nextInt(4) == 0;
                    boolean isNothing = !isQuoted && (text.isEmpty() || (hasWord && text.equals("-1")));
                    values[i] = isNothing ? null : value(i, text);
                    file.append(i == 0 ? "" : ",").append(isQuoted ? '"' + text.replace("\"", "\"\"") + '"' : text);
                }
                file.append('\n');
                expected.add(record(values));
            }
            Path path = Files.writeString(directory.resolve(seed + ".csv"), file);
            CsvOptions options = hasWord ? CsvRows.options().withNullWord("-1") : CsvRows.options();
            CsvInput input = CsvInput.of(path.toString(), options);
            CsvFileSource<Mixed> source = CsvFileSource.of(
                    input,
                    new CsvRecordMapper<>(Mixed.class, true),
                    new BadRows.Refuse(),
                    1 << (8 + random.nextInt(10)));
            assertThat(CsvRows.read(source, new RecordedTask(0, 0))).isEqualTo(expected);
            CsvRows.Columns<Mixed> columns = CsvRows.readColumns(source, new RecordedTask(0, 0), random);
            for (int row = 0; row < expected.size(); row++) {
                assertThat(columns.rows().get(row)).as("row " + row).isEqualTo(expected.get(row));
            }
            assertThat(columns.rows()).hasSameSizeAs(expected);
            assertThat(columns.inColumns()).isPositive();
        });
    }

    record Few(
            @Nullable String name,
            int number,
            double ratio,
            @Nullable LocalDate day) {}

    private static final String[] ODD = {
        "name,number,ratio,day",
        "a,1",
        "a,1,2.5,2026-01-01,more",
        "a,x,2.5,2026-01-01",
        "a,,2.5,2026-01-01",
        "\"a,b\",1,2.5,2026-01-01",
        "\"a \"\"b\"\"\",\"1\",\"2.5\",",
        "\"a\nb\",1,2.5,2026-01-01",
        "\"a\"b,1,2.5,2026-01-01",
        "a\tb\u000bc,1,2.5,2026-01-01",
        "",
        "   ",
        ",1,2.5,",
        "\"\",1,2.5,",
        "\\N,1,2.5,\\N",
        "é,+1,2.5e3,2026-01-01",
        "a,1,2.5,2026-13-01",
        "a,99999999999,2.5,2026-01-01",
        "a,-0,-0.0,2026-01-01",
        "x\ry,1,2.5,2026-01-01"
    };

    /** Whatever stands in a file, rows that are taken in columns are those that come one by one, and bad ones are the same. */
    @Test
    void columnsHaveTheSameRows() {
        Seeds.each(BoundRecordTest.class.getName() + "#odd", 30, seed -> {
            Random random = new Random(seed);
            String end = random.nextInt(3) == 0 ? "\r\n" : "\n";
            int oddOnes = 1 + random.nextInt(200);
            StringBuilder file = new StringBuilder("name,number,ratio,day").append(end);
            for (int row = 0; row < 3000; row++) {
                file.append(
                                random.nextInt(oddOnes) == 0
                                        ? ODD[random.nextInt(ODD.length)]
                                        : "name" + random.nextInt(50) + "," + random.nextInt() + ","
                                                + random.nextInt(10_000) / 8.0 + ",2026-01-0" + (1 + random.nextInt(9)))
                        .append(end);
            }
            Path path = Files.writeString(directory.resolve("odd" + seed + ".csv"), file);
            CsvInput input =
                    CsvInput.of(path.toString(), CsvRows.cutAt(CsvRows.options(), 1 << (10 + random.nextInt(8))));
            int buffer = 1 << (8 + random.nextInt(10));
            CollectionAccumulator<BadRow> badRows = new CollectionAccumulator<>(0, "bad", 1_000_000);
            List<Few> rows = CsvRows.read(source(input, badRows, buffer), new RecordedTask(0, 0));
            CollectionAccumulator<BadRow> badOfColumns = new CollectionAccumulator<>(0, "bad", 1_000_000);
            CsvRows.Columns<Few> columns =
                    CsvRows.readColumns(source(input, badOfColumns, buffer), new RecordedTask(0, 0), random);
            assertThat(columns.rows()).isEqualTo(rows);
            assertThat(badOfColumns.value()).isEqualTo(badRows.value());
        });
    }

    private static CsvFileSource<Few> source(CsvInput input, CollectionAccumulator<BadRow> bad, int bufferBytes) {
        return CsvFileSource.of(input, new CsvRecordMapper<>(Few.class, true), new BadRows.Collect(bad), bufferBytes);
    }

    private static @Nullable Object value(int component, String text) {
        Class<?> type = COMPONENTS[component].getType();
        return FieldType.of(type).orElseThrow().parse(text).orElse(null);
    }

    private static Mixed record(@Nullable Object[] values) throws ReflectiveOperationException {
        Class<?>[] types = new Class<?>[values.length];

        for (int i = 0; i < types.length; i++) {
            types[i] = COMPONENTS[i].getType();
        }
        return Mixed.class.getDeclaredConstructor(types).newInstance(values);
    }
}
