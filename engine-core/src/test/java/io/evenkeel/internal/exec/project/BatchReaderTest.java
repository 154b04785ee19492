package io.evenkeel.internal.exec.project;

import static io.evenkeel.internal.spill.TestBatches.source;
import static io.evenkeel.internal.spill.TestBatches.typeOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.testing.Seeds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BatchReaderTest {

    record Page(String path, @Nullable Integer rank) {}

    record Visit(long id, @Nullable Page page, @Nullable Instant time, List<String> tags) {}

    /** Nulls start late, when the reader has generated code that assumes there are none. */
    private static Visit visit(int id) {
        boolean isLate = id > 3 * ColumnRows.FEWEST_ROWS;
        return new Visit(
                id,
                isLate && id % 7 == 0 ? null : new Page("/" + id % 9, isLate && id % 3 == 0 ? null : id),
                isLate && id % 5 == 0 ? null : Instant.ofEpochMilli(id),
                new ArrayList<>(List.of("tag")));
    }

    @Test
    void rowsArePulledAndPushedInOrderAndShareNoMutablePart() {
        List<Visit> visits = IntStream.range(0, 5 * ColumnRows.FEWEST_ROWS)
                .mapToObj(BatchReaderTest::visit)
                .toList();
        Seeds.each("BatchReaderTest", 4, seed -> {
            Random random = new Random(seed);
            List<Object> read = new ArrayList<>();
            try (BatchReader reader = new BatchReader(source(typeOf(visits.get(0)), visits, random))) {
                while (reader.tryAdvance(read::add)) {
                    reader.forEachRemaining(row -> read.add(row) && random.nextInt(100) > 0);
                }
            }
            assertThat(read).isEqualTo(visits);
            read.forEach(row -> ((Visit) row).tags().add("seen"));
            assertThat(read).allMatch(row -> ((Visit) row).tags().size() == 2);
        });
    }

    @Test
    void eachBatchIsRecycledOnceTheSinkIsDoneWithIt() throws Exception {
        List<String> events = new ArrayList<>();
        Iterator<Integer> taken = List.of(0, ColumnRows.FEWEST_ROWS, 1, 0, 1).iterator();
        ColumnSink sink = new ColumnSink() {
            @Override
            public int acceptAll(ColumnRows rows) {
                int count = taken.next();
                events.add(count == 0 ? "declined" : "taken");
                return count;
            }

            @Override
            public boolean accept(Object row) {
                return true;
            }
        };
        BatchBuilder builder = BatchBuilder.ofValues(TestBatches.CODECS);
        IntStream.range(0, ColumnRows.FEWEST_ROWS).forEach(id -> builder.add(visit(id)));
        BatchSource source = new BatchSource() {
            @Override
            public @Nullable Batch next() {
                return taken.hasNext() ? builder.build() : null;
            }

            @Override
            public void recycle() {
                events.add("recycled");
            }
        };

        BatchReader reader = new BatchReader(source);
        reader.forEachRemaining(sink);
        assertThat(reader.tryAdvance(sink)).isFalse();

        assertThat(events)
                .containsSequence(
                        "declined",
                        "recycled",
                        "taken",
                        "recycled",
                        "taken",
                        "recycled",
                        "declined",
                        "recycled",
                        "taken",
                        "recycled");
    }

    @Test
    void aSinkMayRetainADictionaryThatIsNotFlat() {
        Batch rows = new Batch(RowType.of(TestBatches.CODECS.forValue("")));
        for (String text : List.of("one", "two")) {
            BatchBuilder builder = BatchBuilder.ofValues(TestBatches.CODECS);
            builder.add(text);
            rows.append(builder.build());
        }
        Dictionary retained = rows.column(0).dictionary();
        rows.recycleFlat();
        assertThat(retained.isFlat()).isFalse();
        assertThat(retained.decode(2)).isEqualTo("two");
    }
}
