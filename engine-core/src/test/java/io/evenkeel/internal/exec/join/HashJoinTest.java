package io.evenkeel.internal.exec.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.config.ByteSize;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.memory.MemoryManager;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.spill.SpillContext;
import io.evenkeel.internal.spill.SpillSettings;
import io.evenkeel.internal.storage.FaultyBlockFiles;
import io.evenkeel.internal.storage.LocalDirectories;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares {@link HashJoin} with a nested loop, for every join type and key kind, in memory and spilled. */
@SuppressWarnings("NullAway") // keys may be null
final class HashJoinTest {
    private static final long PLENTY = 1 << 24;

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    /** @param reads how many batches the join has asked for */
    private record Result(List<String> rows, long spills, int reads) {}

    @Test
    void joinsAsANestedLoopDoes() {
        Seeds.each("HashJoinTest", 24, seed -> {
            Random random = new Random(seed);
            for (JoinType type : JoinType.values()) {
                IntFunction<Object> keys = NaiveJoin.keys(random);
                int distinct = 1 + random.nextInt(random.nextBoolean() ? 8 : 100);
                List<Pair<Object, Object>> left = NaiveJoin.rows(random, keys, distinct, "l");
                List<Pair<Object, Object>> right = NaiveJoin.rows(random, keys, distinct, "r");
                List<String> expected = sorted(NaiveJoin.join(type, left, right));
                Result inMemory = join(type, left, right, PLENTY);
                assertThat(inMemory.spills()).isZero();
                assertThat(inMemory.rows()).isEqualTo(expected);
                Result spilled = join(type, left, right, 1);
                assertThat(spilled.spills() > 0 || left.isEmpty() || right.isEmpty() || expected.isEmpty())
                        .isTrue();
                assertThat(spilled.rows()).isEqualTo(expected);
            }
        });
    }

    /** Rows are so wide that a partition has several batches, of which memory holds one. */
    @Test
    @SuppressWarnings("ReferenceEquality") // chooses between two lists
    void keysOfOneHashAreJoinedBlockByBlock() throws IOException {
        List<Pair<Object, Object>> few = wide(40, row -> new NaiveJoin.Colliding(row % 30));
        List<Pair<Object, Object>> many = wide(50, row -> new NaiveJoin.Colliding(5 + row % 35));
        for (JoinType type : JoinType.values()) {
            for (List<Pair<Object, Object>> left : List.of(few, many)) {
                List<Pair<Object, Object>> right = left == few ? many : few;
                Result result = join(type, left, right, 1);
                assertThat(result.rows()).isEqualTo(sorted(NaiveJoin.join(type, left, right)));
                assertThat(result.spills()).as("one per side").isEqualTo(2);
            }
        }
    }

    @Test
    void nullKeysNeedNoNestedLoop() throws IOException {
        List<Pair<Object, Object>> nulls = wide(100, row -> null);
        List<Pair<Object, Object>> colliding = wide(100, NaiveJoin.Colliding::new);
        Result ofNulls = join(JoinType.FULL_OUTER, nulls, nulls, 1);
        assertThat(ofNulls.rows()).hasSize(200);
        assertThat(join(JoinType.FULL_OUTER, colliding, colliding, 1).reads()).isGreaterThan(ofNulls.reads() + 10);
    }

    @Test
    void aSemiJoinStoresOneRightRowPerKey() throws IOException {
        List<Pair<Object, Object>> right = wide(100, row -> row % 2);
        Result result = join(JoinType.SEMI, wide(101, row -> row), right, 3 << 20);
        assertThat(result.rows()).hasSize(2);
        assertThat(result.spills()).isZero();
    }

    @Test
    void aCancelledJoinReleasesEverything() {
        List<Pair<Object, Object>> rows = wide(30, row -> row % 3);
        for (int reads : new int[] {0, 2, 6, 10}) {
            assertThatThrownBy(() -> join(JoinType.FULL_OUTER, rows, rows, 1, reads))
                    .isInstanceOf(CancellationException.class);
        }
    }

    private static List<Pair<Object, Object>> wide(int count, IntFunction<Object> key) {
        return IntStream.range(0, count)
                .mapToObj(row -> new Pair<Object, Object>(key.apply(row), new Wide(row, new byte[30_000])))
                .toList();
    }

    @SuppressWarnings("ArrayRecordComponent") // only its size matters
    record Wide(int id, byte[] padding) {
        Wide(int id, byte[] padding) {
            this.id = id;
            this.padding = padding;
            padding[0] = (byte) id;
        }

        @Override
        public String toString() {
            return "wide " + id;
        }
    }

    private static List<String> sorted(List<?> rows) {
        return rows.stream().map(String::valueOf).sorted().toList();
    }

    private Result join(JoinType type, List<Pair<Object, Object>> left, List<Pair<Object, Object>> right, long maxBytes)
            throws IOException {
        return join(type, left, right, maxBytes, Integer.MAX_VALUE);
    }

    private Result join(
            JoinType type,
            List<Pair<Object, Object>> left,
            List<Pair<Object, Object>> right,
            long maxBytes,
            int maxReads)
            throws IOException {
        RecordedTask task = new RecordedTask(0, 0);
        FaultyBlockFiles files = FaultyBlockFiles.counting();
        AtomicInteger reads = new AtomicInteger();
        Runnable checkCancelled = () -> {
            if (reads.incrementAndGet() > maxReads) {
                throw new CancellationException();
            }
        };
        RowType keys = typeOf(task, Stream.concat(left.stream(), right.stream()).map(Pair::key));
        try (TaskMemory memory = new MemoryManager(4 * PLENTY).forTask(task.attempt());
                LocalDirectories directories = new LocalDirectories(List.of(temp), "join")) {
            SpillSettings settings = new SpillSettings(4, new ByteSize(2048), new ByteSize(256), true, 100);
            SpillContext context =
                    new SpillContext(task.attempt(), memory, directories, files, task.counters(), settings);
            List<Object> rows = new ArrayList<>();
            try (HashJoin join = HashJoin.open(
                    type, null, input(task, keys, left), input(task, keys, right), context, maxBytes, checkCancelled)) {
                for (Batch batch = join.next(); batch != null; batch = join.next()) {
                    IntStream.range(0, batch.size())
                            .mapToObj(batch::value)
                            .map(String::valueOf)
                            .forEach(rows::add);
                }
                assertThat(join.next()).isNull();
            } finally {
                assertThat(memory.holders()).isEmpty();
                assertThat(files.open()).isZero();
            }
            return new Result(sorted(rows), task.counted().spills(), reads.get());
        }
    }

    private static RowType typeOf(RecordedTask task, Stream<Object> values) {
        Codec<Object> codec = null;
        for (Object value : values.toList()) {
            codec = task.codecs().widened(codec, value);
        }
        return RowType.of(codec == null ? task.codecs().tagged() : codec);
    }

    private static JoinInput input(RecordedTask task, RowType keys, List<Pair<Object, Object>> rows) {
        Batch batch = new Batch(RowType.pair(keys, typeOf(task, rows.stream().map(Pair::value))));
        Iterator<Pair<Object, Object>> remaining = rows.iterator();
        BatchSource source = () -> {
            batch.size(0);
            while (remaining.hasNext() && batch.size() < 10) {
                batch.add(remaining.next(), new ByteWriter(0));
            }
            return batch.size() == 0 ? null : batch;
        };
        return new JoinInput(batch.rowType(), rows.size(), () -> source);
    }
}
