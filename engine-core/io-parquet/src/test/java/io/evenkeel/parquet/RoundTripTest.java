package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.testing.SampleColumn;
import io.evenkeel.testing.SampleRows;
import io.evenkeel.testing.SampleRows.Kind;
import io.evenkeel.testing.SampleRows.Shape;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the engine writes, it reads back equal without options: all types, kinds of row classes and file formats. */
class RoundTripTest {

    /** More than the first batch of the columnar readers. */
    private static final int MANY_ROWS = 1_200;

    @TempDir
    Path directory;

    private int outputs;

    @Test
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
                        for (SampleRows rows : classes) {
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
