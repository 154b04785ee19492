package io.evenkeel.internal.exec.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.ColumnSink;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Scale;
import io.evenkeel.testing.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares broadcast joins and runtime filters with a nested loop, on single rows and on columns. */
@SuppressWarnings("NullAway") // keys may be null
final class StreamingProbeTest {
    private static final List<JoinType> TYPES = List.of(
            JoinType.INNER, JoinType.LEFT_OUTER, JoinType.SEMI, JoinType.ANTI, JoinType.SUBTRACT, JoinType.INTERSECT);

    private final CodecRegistry codecs = new RecordedTask(0, 0).codecs();
    private final AtomicInteger batches = new AtomicInteger();

    record Nation(int id, String name, List<String> cities) {}

    @Test
    @Tag("scaled")
    void joinsAsANestedLoopDoesInProbeOrder() {
        Seeds.each("StreamingProbeTest#joins", Scale.of(20, 40), seed -> {
            Random random = new Random(seed);
            IntFunction<Object> keys = NaiveJoin.keys(random);
            int distinct = 1 + random.nextInt(random.nextBoolean() ? 8 : 200);
            List<Pair<Object, Object>> build = NaiveJoin.rows(random, keys, distinct, "r");
            List<Pair<Object, Object>> probe =
                    probeRows(random, random.nextInt(8) == 0 ? NaiveJoin.keys(random) : keys, distinct);
            for (JoinType type : TYPES) {
                BroadcastTable table = table(type, build, random.nextInt(build.size() + 1));
                JoinSpec spec = new JoinSpec(type, false);
                List<Object> expected = NaiveJoin.join(type, probe, build);
                assertSame(read(StreamingProbe.open(objects(probe), spec, table.newLookup()), 50), expected);
                assertSame(read(StreamingProbe.open(columns(probe), spec, table.newLookup()), 700), expected);
            }
        });
        assertThat(Seeds.isReplay() || batches.get() > 40).isTrue();
    }

    @Test
    void aSinkThatStopsLeavesTheLaterProbeRowsUnjoined() throws Exception {
        List<Pair<Object, Object>> build = IntStream.range(0, 300)
                .mapToObj(row -> new Pair<Object, Object>(1, row))
                .toList();
        List<Pair<Object, Object>> probe = IntStream.range(0, 900)
                .mapToObj(row -> new Pair<Object, Object>(1, "l" + row))
                .toList();
        JoinSpec spec = new JoinSpec(JoinType.INNER, false);
        BroadcastTable table = table(spec.type(), build, 0);
        List<Object> surplus = new ArrayList<>();
        ColumnSink stopping = RowWiseSink.of(row -> false);
        Records<?> input = columns(probe);
        Sink<Object> joining = new ColumnProbe(spec, table.newLookup(), null, row -> true, stopping, surplus::add);

        assertThat(input.forEachRemaining(joining)).isFalse();

        int joinedRows = Batch.MAX_ROWS / build.size() + 1;
        assertThat(surplus).hasSize(joinedRows * build.size() - 1);
        List<Object> rest = new ArrayList<>();
        input.forEachRemaining(rest::add);
        assertThat(rest).isEqualTo(probe.subList(joinedRows, probe.size()));
        assertSame(
                read(StreamingProbe.open(columns(probe), spec, table.newLookup()), 5_000),
                NaiveJoin.join(spec.type(), probe, build));
    }

    @Test
    void aLeftBuildSideComesFirstInTheOutput() throws Exception {
        List<Pair<Object, Object>> build = IntStream.range(0, 20)
                .mapToObj(id ->
                        new Pair<Object, Object>(id, id == 7 ? null : new Nation(id, "n" + id % 3, List.of("c"))))
                .toList();
        List<Pair<Object, Object>> probe = probeRows(new Random(1), id -> id, 30);
        List<Object> expected = probe.stream()
                .map(row -> (Object) new Pair<>(
                        row.key(),
                        new Pair<>(
                                row.key() instanceof Integer id && id < 20
                                        ? build.get(id).value()
                                        : null,
                                row.value())))
                .toList();
        JoinSpec spec = new JoinSpec(JoinType.RIGHT_OUTER, true);
        BroadcastTable table = table(spec.type(), build, 5);
        assertSame(read(StreamingProbe.open(objects(probe), spec, table.newLookup()), 50), expected);
        assertSame(read(StreamingProbe.open(columns(probe), spec, table.newLookup()), 700), expected);
        assertThat(batches).hasPositiveValue();
    }

    @Test
    void keysAreFoundByContentAndClass() throws Exception {
        assertThat(matches(List.of(1, 2, 1), 1)).containsExactly(0, 2);
        assertThat(matches(List.of(1, 2, 1), 3)).isEmpty();
        assertThat(matches(List.of(1, 2, 1), 1L)).isEmpty();
        assertThat(matches(List.of(Long.MIN_VALUE, Long.MAX_VALUE), Long.MAX_VALUE))
                .containsExactly(1);
        assertThat(matches(List.of(), "a")).isEmpty();
        List<Object> mixed = Arrays.asList("a", null, "b", "a", new int[] {1, 2}, -0.0);
        assertThat(matches(mixed, "a")).containsExactly(0, 3);
        assertThat(matches(mixed, new int[] {1, 2})).containsExactly(4);
        assertThat(matches(mixed, 0.0)).containsExactly(5);
        assertThat(matches(mixed, null)).isEmpty();
        assertThat(matches(mixed, 1)).isEmpty();
    }

    @Test
    void equalBuildRowsHaveMutableValuesOfTheirOwn() throws Exception {
        List<Pair<Object, Object>> build = List.of(new Pair<>(0, new long[1]), new Pair<>(1, new long[1]));
        Lookup lookup = table(JoinType.INNER, build, 1).newLookup();
        List<Object> values =
                read(StreamingProbe.open(objects(build), new JoinSpec(JoinType.INNER, false), lookup), 1).stream()
                        .map(row -> (Object) ((Pair<?, ?>) ((Pair<?, ?>) row).value()).value())
                        .toList();
        assertThat(values).containsExactly(new long[1], new long[1]);
        assertThat(values.get(0)).isNotSameAs(values.get(1));
    }

    private List<Object> matches(List<?> keys, Object key) throws Exception {
        List<Pair<Object, Object>> build = IntStream.range(0, keys.size())
                .mapToObj(row -> new Pair<Object, Object>(keys.get(row), row))
                .toList();
        Lookup lookup = table(JoinType.INNER, build, 0).newLookup();
        Records<Pair<Object, Object>> probe = objects(List.of(new Pair<>(key, "probe")));
        return read(StreamingProbe.open(probe, new JoinSpec(JoinType.INNER, false), lookup), 1).stream()
                .map(row -> (Object) ((Pair<?, ?>) ((Pair<?, ?>) row).value()).value())
                .toList();
    }

    @Test
    void aRuntimeFilterKeepsEveryMatchAndFewOtherRows() {
        Seeds.each("StreamingProbeTest#filters", 16, seed -> {
            Random random = new Random(seed);
            IntFunction<Object> keys = NaiveJoin.keys(random);
            List<Pair<Object, Object>> build = NaiveJoin.rows(random, keys, 200, "r");
            List<Pair<Object, Object>> probe = probeRows(random, keys, 200);
            long[] hashes = build.stream()
                    .mapToLong(row -> StructuralHash.hash(row.key()))
                    .toArray();
            BloomFilter filter = BloomFilter.of(List.of(hashes));
            JoinSpec spec = new JoinSpec(JoinType.SEMI, false);
            List<Object> passed = read(StreamingProbe.open(objects(probe), spec, filter.newLookup(codecs)), 50);
            assertSame(read(StreamingProbe.open(columns(probe), spec, filter.newLookup(codecs)), 700), passed);
            List<Object> sameHash = probe.stream()
                    .filter(row -> Arrays.stream(hashes).anyMatch(hash -> hash == StructuralHash.hash(row.key())))
                    .map(row -> (Object) row)
                    .toList();
            assertThat(passed).containsAll(sameHash).hasSizeLessThan(sameHash.size() + probe.size() / 10);
        });
    }

    /** Compares as strings, which tells equal keys apart. */
    private static void assertSame(List<Object> actual, List<Object> expected) {
        assertThat(actual.toString()).isEqualTo(expected.toString());
    }

    private static List<Pair<Object, Object>> probeRows(Random random, IntFunction<Object> keys, int distinct) {
        boolean hasNulls = random.nextBoolean();
        return IntStream.range(0, 900)
                .mapToObj(row -> new Pair<Object, Object>(
                        hasNulls && random.nextInt(20) == 0 ? null : keys.apply(random.nextInt(distinct + 2)),
                        "l" + row))
                .toList();
    }

    /** Builds the table from two partitions, whose row types may differ. */
    private BroadcastTable table(JoinType type, List<Pair<Object, Object>> rows, int split) {
        List<BroadcastSide.Block> blocks = new ArrayList<>();
        for (List<Pair<Object, Object>> partition : List.of(rows.subList(0, split), rows.subList(split, rows.size()))) {
            BroadcastSide.Writer writer = new BroadcastSide.Writer(type, codecs);
            partition.forEach(row -> writer.add(row.key(), row.value()));
            blocks.addAll(writer.finish());
        }
        return (BroadcastTable) new BroadcastSide(type, blocks).build(codecs).value();
    }

    private static Records<Pair<Object, Object>> objects(List<Pair<Object, Object>> rows) {
        return new IteratorRecords<>(rows.iterator());
    }

    @SuppressWarnings("unchecked") // the batch holds pairs
    private Records<Pair<Object, Object>> columns(List<Pair<Object, Object>> rows) {
        PairBatchBuilder builder = new PairBatchBuilder(BatchBuilder.ofKeys(codecs), BatchBuilder.ofValues(codecs));
        rows.forEach(row -> builder.add(row.key(), row.value()));
        Queue<Batch> remaining = new ArrayDeque<>(List.of(builder.build()));
        return (Records<Pair<Object, Object>>) (Records<?>) new BatchReader(remaining::poll);
    }

    /** Reads all rows with a sink that takes columns, and that stops once after some rows. */
    private List<Object> read(Records<Object> rows, int stopAfter) throws Exception {
        List<Object> all = new ArrayList<>();
        ColumnSink sink = new ColumnSink() {
            @Override
            public boolean accept(Object row) {
                all.add(row);
                return all.size() != stopAfter;
            }

            @Override
            public int acceptAll(ColumnRows columns) {
                batches.incrementAndGet();
                for (int index = 0; index < columns.size(); index++) {
                    if (!accept(columns.row(index))) {
                        return ~(index + 1);
                    }
                }
                return columns.size();
            }
        };
        try (rows) {
            rows.forEachRemaining(sink);
            assertThat(rows.forEachRemaining(sink)).isTrue();
        }
        return all;
    }
}
