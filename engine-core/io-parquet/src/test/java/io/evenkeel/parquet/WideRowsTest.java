package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.scan.ScanBatch;
import io.evenkeel.internal.format.scan.ScanLayout;
import io.evenkeel.internal.vector.BatchBuilder;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records, beans and {@code Row}s whose generated code is split into several methods. The classes have a loader of their own. */
@Tag("large")
final class WideRowsTest {
    private static final int ROWS = 600;
    private static final List<String> TYPES =
            List.of("long", "String", "Double", "java.math.BigDecimal", "java.time.Instant", "boolean");

    @TempDir
    private Path directory;

    private static String each(int width, String separator, IntFunction<String> text) {
        return IntStream.range(0, width).mapToObj(text).collect(Collectors.joining(separator));
    }

    private static String declaration(int column) {
        return TYPES.get(column % TYPES.size()) + " c" + column;
    }

    private static String value(int row, int column) {
        int number = row * 1_000 + column;
        boolean isNull = (row + column) % 7 == 0;
        return switch (column % TYPES.size()) {
            case 0 -> Integer.toString(number);
            case 1 -> isNull ? "" : "s" + number;
            case 2 -> isNull ? "" : number + ".5";
            case 3 -> isNull ? "" : number + ".25";
            case 4 -> isNull ? "" : Instant.ofEpochSecond(number).toString();
            default -> Boolean.toString(isNull);
        };
    }

    private URLClassLoader compile(int width) throws IOException {
        String source = "class Wide { private record OfRecord(%s) {} static class OfBean { %s } }"
                .formatted(
                        each(width, ", ", WideRowsTest::declaration),
                        each(
                                width,
                                " ",
                                i ->
                                        "private %1$s c%2$d; public %1$s getC%2$d() { return c%2$d; } public void setC%2$d(%1$s v) { c%2$d = v; }"
                                                .formatted(TYPES.get(i % TYPES.size()), i)));
        Path file = Files.writeString(directory.resolve("Wide.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", directory.toString(), file.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()});
    }

    @Test
    void theyPassScansShufflesCachesAndWriters() throws Exception {
        int width = 200;
        List<String> lines = IntStream.range(-1, ROWS)
                .mapToObj(row -> each(width, ",", i -> row < 0 ? "c" + i : value(row, i)))
                .toList();
        String input = Files.write(directory.resolve("wide.csv"), lines).toString();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = compile(width)) {
            Thread.currentThread().setContextClassLoader(loader);
            try (EngineSession session = EngineSession.builder()
                    .master("local[1]")
                    .config("evenkeel.default.parallelism", "1")
                    .build()) {
                for (String name : List.of("Wide$OfRecord", "Wide$OfBean")) {
                    check(session, loader.loadClass(name), input, lines);
                }
                String output = directory.resolve("rows").toString();
                session.csv(input)
                        .records()
                        .repartition(1)
                        .mapPartitions(rows -> rows)
                        .writeCsv(output)
                        .saveRecords();
                assertThat(session.textFile(output).collect().stream().sorted().toList())
                        .isEqualTo(lines.stream().sorted().toList());
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private <T> void check(EngineSession session, Class<T> type, String input, List<String> lines) {
        RowForm form = ScanLayout.of(type).orElseThrow().form();
        assertThat(form.columns().cardinality())
                .as("values are split into words")
                .isGreaterThan(form.parts().size());
        assertThat(RecordLoops.of(form).assembler().getClass().isNestmateOf(type))
                .as("fields are accessed directly")
                .isTrue();

        ScanBatch scanned = ScanBatch.of(type).orElseThrow();
        scanned.clear();
        assertThat(scanned.room() * form.columns().cardinality())
                .as("words of a batch")
                .isLessThanOrEqualTo(1 << 20);

        Dataset<T> rows = session.csv(input).records(type);
        BatchBuilder shuffled = BatchBuilder.ofValues(new RecordedTask(0, 0).codecs());
        shuffled.add(rows.first());
        assertThat(shuffled.rowType().columns())
                .as("columns of a shuffle")
                .isGreaterThan(form.parts().size());
        String parquet = directory.resolve(type.getSimpleName()).toString();
        ParquetFiles.write(rows, parquet).saveRecords(type);
        Dataset<T> objects = ParquetFiles.read(session, parquet).records(type).mapPartitions(all -> all);
        for (Dataset<T> each : List.of(rows.repartition(1), objects.repartition(3), objects.cache())) {
            String output = directory.resolve("out").toString();
            each.writeCsv(output).overwrite(true).saveRecords(type);
            assertThat(session.textFile(output).collect().stream()
                            .filter(line -> !line.equals(lines.get(0)))
                            .sorted()
                            .toList())
                    .isEqualTo(lines.stream().skip(1).sorted().toList());
        }
    }
}
