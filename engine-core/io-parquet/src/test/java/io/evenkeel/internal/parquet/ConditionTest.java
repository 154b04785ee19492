package io.evenkeel.internal.parquet;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.error.EngineException;
import io.evenkeel.file.Condition;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.Outcomes;
import io.evenkeel.internal.format.text.Values;
import io.evenkeel.parquet.ParquetFiles;
import io.evenkeel.parquet.ParquetInput;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.apache.parquet.column.ParquetProperties.WriterVersion;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.parquet.schema.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Conditions on Parquet files: the wanted rows and no others, of which as little as possible is read. */
@Timeout(120)
class ConditionTest {

    @TempDir
    Path directory;

    @TempDir
    Path scratch;

    record Visit(int id, Optional<String> page) {}

    /** The rows are those that a filter behind the reading leaves, whatever the statistics are. */
    @Test
    @Tag("scaled")
    void theRowsAreThoseOfAFilter() throws Exception {
        Seeds.each("ConditionTest#theRowsAreThoseOfAFilter", Scale.of(20, 120), seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<RandomColumn> columns = new ArrayList<>();
            for (int i = 0; i < 1 + random.nextInt(3); i++) {
                columns.add(RandomColumn.random(
                        random,
                        "c" + i,
                        random.nextBoolean() ? Type.Repetition.OPTIONAL : Type.Repetition.REQUIRED,
                        0));
            }
            MessageType type = new MessageType(
                    "row", columns.stream().map(RandomColumn::type).toList());
            List<Consumer<Group>> rows = new ArrayList<>();
            for (int i = random.nextInt(300); i > 0; i--) {
                List<RandomColumn.Drawn> drawn =
                        columns.stream().map(column -> column.field(random)).toList();
                rows.add(group -> {
                    for (int column = 0; column < columns.size(); column++) {
                        drawn.get(column).writing().into(group, type.getFieldName(column));
                    }
                });
            }
            Path file = GroupFile.write(
                    directory.resolve(seed + ".parquet"),
                    type,
                    rows,
                    options -> options.withPageRowCountLimit(1 + random.nextInt(40))
                            .withRowGroupRowCountLimit(1 + random.nextInt(150))
                            .withColumnIndexTruncateLength(1 + random.nextInt(9))
                            .withStatisticsTruncateLength(1 + random.nextInt(9))
                            .withStatisticsEnabled(random.nextInt(4) > 0)
                            .withWriterVersion(
                                    random.nextBoolean() ? WriterVersion.PARQUET_1_0 : WriterVersion.PARQUET_2_0));
            List<Map<String, Object>> all = GroupFile.maps(file);
            for (int i = 0; i < 5; i++) {
                Condition condition = random(random, columns, 2);
                List<String> expected = all.stream()
                        .filter(row ->
                                Outcomes.canBeTrue(ConditionNode.of(condition), name -> Values.of(row.get(name))))
                        .map(ConditionTest::text)
                        .toList();
                String[] read = random.nextBoolean() ? new String[0] : new String[] {"c0"};
                List<String> found = GroupFile.maps(file, Optional.of(condition), new RecordedTask(0, 0), read).stream()
                        .map(ConditionTest::text)
                        .toList();
                if (read.length == 0) {
                    assertThat(found).as("%s", condition).isEqualTo(expected);
                } else {
                    assertThat(found).as("%s", condition).hasSameSizeAs(expected);
                }
            }
        });
    }

    private static String text(Map<String, Object> row) {
        StringBuilder text = new StringBuilder();
        row.forEach((name, value) -> text.append(
                        value instanceof byte[] bytes ? java.util.Arrays.toString(bytes) : value)
                .append(';'));
        return text.toString();
    }

    private static Condition random(SplittableRandom random, List<RandomColumn> columns, int depth) {
        if (depth > 0 && random.nextBoolean()) {
            Condition one = random(random, columns, depth - 1);
            return switch (random.nextInt(3)) {
                case 0 -> one.and(random(random, columns, depth - 1));
                case 1 -> one.or(random(random, columns, depth - 1));
                default -> one.not();
            };
        }
        RandomColumn chosen = columns.get(random.nextInt(columns.size()));
        Condition.Column column = column(chosen.type().getName());
        Object value = chosen.values().apply(random).expected();
        if (value == null || random.nextInt(8) == 0) {
            return column.isNull();
        }
        return switch (random.nextInt(4)) {
            case 0 -> column.equalTo(value);
            case 1 -> column.lessThan(value);
            case 2 -> column.atLeast(value);
            default -> column.in(value, value);
        };
    }

    @Test
    void pagesAndRowGroupsAreSkipped() throws Exception {
        MessageType type = MessageTypeParser.parseMessageType(
                "message row { required int32 id; required binary page (STRING); optional double ratio; }");
        List<Consumer<Group>> rows = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            int id = i;
            rows.add(row -> row.append("id", id)
                    .append("page", Integer.toString(id * 0x9E3779B9, 36).repeat(9))
                    .append("ratio", id % 10 == 0 ? Double.NaN : id));
        }
        Path file = GroupFile.write(
                directory.resolve("visits.parquet"),
                type,
                rows,
                options -> options.withRowGroupRowCountLimit(5_000).withPageRowCountLimit(100));
        RecordedTask all = new RecordedTask(0, 0);
        assertThat(GroupFile.maps(file, Optional.empty(), all)).hasSize(20_000);
        RecordedTask few = new RecordedTask(0, 0);
        assertThat(GroupFile.maps(file, Optional.of(column("id").between(7_010, 7_019)), few, "id", "page"))
                .hasSize(10);
        assertThat(few.counted().recordsRead()).isEqualTo(100);
        assertThat(few.counted().bytesRead()).isLessThan(all.counted().bytesRead() / 10);
        assertThat(GroupFile.maps(file, Optional.of(column("ratio").lessThan(0).not()), new RecordedTask(0, 0)))
                .as("with NaN")
                .hasSize(20_000);
        try (EngineSession session = session()) {
            Dataset<Visit> visits = ParquetFiles.read(session, file.toString())
                    .where(column("id").atLeast(7_000))
                    .where(column("id").lessThan("7002"))
                    .records(Visit.class);
            assertThat(visits.collect()).extracting(Visit::id).containsExactly(7_000, 7_001);
            assertThat(visits.explain()).contains("(id >= 7000 and id < 7002)", "0 of 1 files and 3 of 4 row groups");
            assertThatThrownBy(() -> ParquetFiles.read(session, file.toString())
                            .where(column("nope").isNull())
                            .records(Visit.class))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContainingAll("'nope'", "its columns are id, page, ratio");
        }
    }

    private EngineSession session() {
        return EngineSession.builder()
                .config("evenkeel.master", "local[2]")
                .config("evenkeel.local.dirs", scratch.toString())
                .build();
    }

    @Test
    void filesAreSkippedByTheirPaths() throws Exception {
        for (int month = 1; month <= 12; month++) {
            Path place = Files.createDirectories(directory.resolve("sales/month=%02d".formatted(month)));
            int id = month;
            GroupFile.write(place.resolve("a.parquet"), "required int32 id;", row -> row.append("id", id));
        }
        Path none = Files.createDirectories(directory.resolve("sales/month=__HIVE_DEFAULT_PARTITION__"));
        Files.writeString(none.resolve("a.parquet"), "a file that is not opened");
        try (EngineSession session = session()) {
            ParquetInput input =
                    ParquetFiles.read(session, directory.resolve("sales").toString());
            Dataset<List<Object>> few = input.where(
                            column("month").lessThan(3).or(column("month").equalTo("12")))
                    .rows("id");
            assertThat(few.collect()).isEqualTo(List.of(List.of(1), List.of(2), List.of(12)));
            assertThat(few.explain()).contains("10 of 13 files");
            assertThat(input.where(column("month").equalTo(5).and(column("id").equalTo(4)))
                            .rows()
                            .collect())
                    .isEmpty();
            assertThatThrownBy(() -> input.where(column("month").atLeast(LocalDate.EPOCH))
                            .rows())
                    .hasMessageContainingAll("'01'", "'month'", "LocalDate");
        }
    }
}
