package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.SampleColumn;
import io.evenkeel.testing.SampleRows;
import io.evenkeel.testing.SampleRows.Kind;
import io.evenkeel.testing.SampleRows.Shape;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the engine writes, it reads back equal without options: all types, kinds of row classes and file formats. */
@Tag("large")
class RoundTripTest {

    /** More than the first batch of the columnar readers. */
    private static final int MANY_ROWS = 1_200;

    @TempDir(factory = MemoryDirectory.class)
    Path directory;

    private int outputs;

    @Test
    @Tag("scaled")
    void rowsComeBackEqual() throws Exception {
        check(1, Set.of("String", "Double", "Optional<String>"));
    }

    @Test
    @Tag("fuzz")
    void rowsComeBackEqualForManySeeds() throws Exception {
        check(
                Integer.getInteger("evenkeel.test.programs", 20),
                singleValues(1).stream().map(SampleColumn::type).collect(Collectors.toSet()));
    }

    record Name(String name) {}

    record Amount(@Nullable String region, String name, int amount) {}

    @Test
    void csvRowsThatLookLikeDecorationAreData() {
        try (EngineSession session = EngineSession.builder().master("local[1]").build()) {
            assertCsvRoundTrip(session, Name.class, List.of(new Name("---"), new Name("x")));
            assertCsvRoundTrip(
                    session,
                    Name.class,
                    Stream.of("a;b;c", "1;2;3", "4;5;6").map(Name::new).toList());
            assertCsvRoundTrip(
                    session,
                    Amount.class,
                    List.of(new Amount("north", "a", 1), new Amount("south", "b", 2), new Amount(null, "Total", 3)));
        }
    }

    private <T> void assertCsvRoundTrip(EngineSession session, Class<T> type, List<T> rows) {
        String out = directory.resolve("out" + outputs++).toString();
        FileFormat.CSV.write(session.of(rows).coalesce(1), type, out);
        assertThat(FileFormat.CSV.read(session, type, out).collect()).isEqualTo(rows);
    }

    private static List<SampleColumn> singleValues(int nanos) {
        return Stream.concat(SampleColumn.scalars(nanos).stream(), SampleColumn.converted().stream())
                .toList();
    }

    /** @param alone the types that are also tested as the only column */
    private void check(int seeds, Set<String> alone) throws Exception {
        List<Shape> shapes = new ArrayList<>(List.of(new Shape(Kind.RECORD, SampleColumn.scalars(1))));
        SampleRows.allKinds(singleValues(1)).forEach(shapes::add);
        SampleRows.allKinds(SampleColumn.nested()).forEach(shapes::add);
        singleValues(1).stream()
                .filter(column -> alone.contains(column.type()))
                .forEach(column -> shapes.add(new Shape(Kind.RECORD, List.of(column))));
        SampleRows.with(shapes, directory.resolve("classes"), classes -> {
            try (EngineSession session =
                    EngineSession.builder().master("local[2]").build()) {
                Seeds.each("RoundTripTest", seeds, seed -> {
                    Random random = new Random(seed);
                    for (FileFormat format : FileFormat.values()) {
                        Dataset<?> columnar = roundTrip(session, format, classes.get(0), random, MANY_ROWS);
                        assertThat(columnar.map(row -> 1).explain()).contains("reads no column");
                        // CSV takes all, since it skips the nested classes and has special cases for a single column.
                        List<SampleRows> share = format == FileFormat.CSV
                                ? classes
                                : Scale.share(classes, 2, format == FileFormat.JSON ? 0 : 1);
                        for (SampleRows rows : share) {
                            if (format != FileFormat.CSV
                                    || !rows.columns().get(0).type().equals("int[]")) {
                                roundTrip(
                                        session,
                                        format,
                                        rows,
                                        random,
                                        1 + random.nextInt(random.nextBoolean() ? 4 : 60));
                            }
                        }
                    }
                });
            }
        });
    }

    private Dataset<?> roundTrip(
            EngineSession session, FileFormat format, SampleRows generated, Random random, int count) {
        SampleRows sample = format == FileFormat.PARQUET ? inMicroseconds(generated) : generated;
        List<Object> rows = sample.rows(random, count);
        String out = directory.resolve("out" + outputs++).toString();
        format.write(session.of(rows).coalesce(1 + random.nextInt(2)), sample.type(), out);
        Dataset<Object> read = format.read(session, sample.type(), out);
        sample.assertEqual(format.name(), read.collect(), rows);
        return read;
    }

    /** Parquet rejects nanoseconds. */
    private static SampleRows inMicroseconds(SampleRows rows) {
        Map<String, SampleColumn> coarse =
                singleValues(1_000).stream().collect(Collectors.toMap(SampleColumn::type, column -> column));
        return new SampleRows(
                rows.type(),
                rows.columns().stream()
                        .map(column -> coarse.getOrDefault(column.type(), column))
                        .toList());
    }
}
