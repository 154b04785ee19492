package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.operator.RowCount;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import jdk.net.UnixDomainPrincipal;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Rows come out of columns as they went in, whatever they are. */
@SuppressWarnings("NullAway") // pairs may hold null, which their type does not say
class CachedBatchesTest {

    private static final int SEEDS = 60;

    record Mixed(
            boolean truth,
            byte small,
            short shorter,
            char letter,
            int number,
            float fraction,
            long large,
            double amount,
            @Nullable String word,
            @Nullable Long boxed,
            @Nullable LocalDate day,
            List<Integer> list,
            @Nullable Object anything) {}

    /** A record whose constructor changes what it is given: to make it of its components again would change it again. */
    record Counted(int times) {
        Counted {
            times++;
        }
    }

    /** A record whose constructor puts its arguments elsewhere. */
    record Swapped(int first, int second) {
        @SuppressWarnings("InconsistentRecordConstructor")
        Swapped(int first, int second) {
            this.first = second;
            this.second = first;
        }
    }

    record Empty() {}

    record Word(@Nullable String word) {}

    @Test
    void rowsComeOutAsTheyWentIn() {
        Seeds.each("CachedBatchesTest#rowsComeOutAsTheyWentIn", SEEDS, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            int words = 1 << random.nextInt(18);
            int strangers = random.nextInt(3) == 0 ? 10_000 : Integer.MAX_VALUE;
            List<@Nullable Object> rows = new ArrayList<>();
            int count = 1 + random.nextInt(1 << random.nextInt(1, 16));
            for (int i = 0; i < count; i++) {
                rows.add(random.nextInt(strangers) == 0 ? stranger(random) : mixed(random, words));
            }
            assertThat(read(rows, random)).isEqualTo(rows);
        });
    }

    /** Pairs say nothing of what they hold: it is found by looking, and may be missing or something else later on. */
    @Test
    void whatIsInPairsComesOutAsItWentIn() {
        Seeds.each("CachedBatchesTest#whatIsInPairsComesOutAsItWentIn", SEEDS, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            List<Supplier<@Nullable Object>> kinds = List.of(
                    () -> null,
                    () -> random.nextLong(),
                    () -> random.nextInt(),
                    () -> random.nextBoolean(),
                    () -> (char) random.nextInt(),
                    () -> random.nextInt(9) == 0 ? Double.NaN : random.nextInt(9) == 0 ? -0.0 : random.nextDouble(),
                    () -> "text " + random.nextInt(1000),
                    () -> LocalDate.ofEpochDay(random.nextInt(10_000)),
                    () -> new Word("word " + random.nextInt()),
                    () -> new Word(null),
                    () -> new Counted(random.nextInt()),
                    () -> Pair.of(random.nextInt(2) == 0 ? null : random.nextInt(), new Word("inner")),
                    () -> mixed(random, 100),
                    () -> List.of(random.nextInt()));
            Supplier<@Nullable Object> key = kinds.get(random.nextInt(kinds.size()));
            Supplier<@Nullable Object> left = kinds.get(random.nextInt(kinds.size()));
            Supplier<@Nullable Object> right = kinds.get(random.nextInt(kinds.size()));
            int others = random.nextInt(3) == 0 ? 3_000 : Integer.MAX_VALUE;
            int missing = random.nextInt(3) == 0 ? 100 : Integer.MAX_VALUE;
            List<@Nullable Object> rows = new ArrayList<>();
            for (int count = 1 + random.nextInt(1 << random.nextInt(1, 15)); count > 0; count--) {
                Object last = random.nextInt(others) == 0
                        ? kinds.get(random.nextInt(kinds.size())).get()
                        : right.get();
                Object value = random.nextInt(missing) == 0 ? null : Pair.of(left.get(), last);
                rows.add(random.nextInt(missing) == 0 ? null : Pair.of(key.get(), value));
            }
            assertThat(read(rows, random)).isEqualTo(rows);
        });
    }

    @Test
    void filteredBatchesAreCopiedInColumns() throws Exception {
        SplittableRandom random = new SplittableRandom(11);
        CachedBatches source = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        List<Mixed> rows = new ArrayList<>();
        for (int i = 0; i < 4 * Batch.MAX_ROWS; i++) {
            rows.add(mixed(random, 50_000));
            source.add(rows.get(i));
        }
        CachedBatches target = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        SerializablePredicate<Mixed> most = row -> row.number() % 3 != 0;
        ColumnSink sink = new StepSink.Filtering(most, new ColumnSink() {
            @Override
            public boolean accept(Object row) {
                throw new AssertionError("a row was passed on alone");
            }

            @Override
            public int acceptAll(ColumnRows batch) throws Exception {
                assertThat(target.addAll(batch)).isBetween(1, batch.size() - 1);
                return batch.size();
            }
        });
        CachedBatch.Reader reader = new CachedBatch.Reader();
        for (CachedBatch batch : source.finish()) {
            assertThat(reader.open(batch).offer(0, sink)).isEqualTo(batch.size());
        }

        List<Object> copied = new ArrayList<>();
        for (CachedBatch batch : target.finish()) {
            reader.open(batch).pushEach(0, copied::add);
        }
        assertThat(copied)
                .isEqualTo(rows.stream().filter(row -> row.number() % 3 != 0).toList());
    }

    @Test
    void veryWideRowsComeOutAsTheyWentIn() throws Exception {
        SplittableRandom random = new SplittableRandom(7);
        List<@Nullable Object> rows = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            Object row = mixed(random, 100);
            for (int records = 1; records < 12; records++) {
                row = Pair.of(row, i % 1_000 == 999 ? null : mixed(random, 100));
            }
            rows.add(row);
        }
        assertThat(read(rows, random)).isEqualTo(rows);
    }

    @Test
    void numbersAndRecordsInPairsTakeNoObjects() {
        CachedBatches batches = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        int rows = 100_000;
        for (int i = 0; i < rows; i++) {
            batches.add(Pair.of(Pair.of((long) i, "word " + i % 10), i % 3 == 0 ? null : (Object) (double) i));
        }
        batches.finish();
        assertThat(batches.bytes())
                .as("two bytes for the long, eight for the double, one for the id and one for the null flag")
                .isBetween(12L * rows, 13L * rows);
    }

    @Test
    void listsOfIntegersTakeNoObjectsAndKeepTheirClasses() throws Exception {
        CachedBatches batches = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        List<@Nullable Object> rows = new ArrayList<>();
        for (long i = 0; i < 10_000; i++) {
            List<Long> edges = LongStream.range(i, i + i % 21).boxed().toList();
            rows.add(Pair.of(i, i % 3 == 0 ? edges : i % 3 == 1 ? List.copyOf(edges) : new ArrayList<>(edges)));
        }
        rows.add(5_000, Pair.of(0L, Arrays.asList(1, null)));
        rows.add(5_000, Pair.of(0L, List.of(1, 1L)));
        rows.add(5_000, Pair.of(0L, List.of(1, "1")));
        rows.forEach(batches::add);
        batches.finish();
        assertThat(batches.bytes()).as("boxed, ten longs take 280 bytes").isLessThan(100L * rows.size());
        List<@Nullable Object> read = read(rows, new SplittableRandom(1));
        assertThat(read).isEqualTo(rows);
        assertThat(valueClasses(read)).isEqualTo(valueClasses(rows));
    }

    @Test
    void longListsAndSharedOnesStayObjects() throws Exception {
        List<Long> shared = List.of(1L, 2L, 3L);
        List<Long> hub = LongStream.range(0, 1_000).boxed().toList();
        List<@Nullable Object> rows = new ArrayList<>(Collections.nCopies(1_000, Pair.of(1, shared)));
        rows.add(Pair.of(2, hub));
        List<@Nullable Object> read = read(rows, new SplittableRandom(1));
        assertThat(valueOf(read.get(999))).isSameAs(shared);
        assertThat(valueOf(read.get(1_000))).isSameAs(hub);
    }

    private static Object valueOf(@Nullable Object pair) {
        return ((Pair<?, ?>) Objects.requireNonNull(pair)).value();
    }

    private static List<Class<?>> valueClasses(List<@Nullable Object> pairs) {
        return pairs.stream().<Class<?>>map(pair -> valueOf(pair).getClass()).toList();
    }

    private static Mixed mixed(SplittableRandom random, int words) {
        int word = random.nextInt(words);
        return new Mixed(
                random.nextBoolean(),
                (byte) random.nextInt(),
                (short) random.nextInt(),
                (char) random.nextInt(),
                random.nextInt(),
                Float.intBitsToFloat(random.nextInt() | 1),
                random.nextLong(),
                random.nextInt(5) == 0 ? -0.0 : random.nextInt(5) == 0 ? Double.NaN : random.nextDouble(),
                word == 0 ? null : "word " + word,
                word % 7 == 0 ? null : (Long) (long) word,
                word % 5 == 0 ? null : LocalDate.ofEpochDay(word),
                List.of(word, word + 1),
                word % 3 == 0 ? "text" : word % 3 == 1 ? (Object) word : new Word("of " + word));
    }

    private static @Nullable Object stranger(SplittableRandom random) {
        return random.nextBoolean() ? null : "stranger " + random.nextInt();
    }

    /** By place, or pushed and interrupted at random. */
    private static List<@Nullable Object> read(List<@Nullable Object> rows, SplittableRandom random) throws Exception {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        rows.forEach(builder::add);
        List<@Nullable Object> read = new ArrayList<>();
        CachedBatch.Reader reader = new CachedBatch.Reader();
        for (CachedBatch cached : builder.finish()) {
            ColumnRows batch = reader.open(cached);
            int next = 0;
            while (next < batch.size()) {
                if (random.nextInt(4) == 0) {
                    read.add(batch.row(next++));
                } else {
                    int pause = random.nextInt(1, 5000);
                    next = batch.pushEach(next, row -> {
                        read.add(row);
                        return read.size() % pause != 0;
                    });
                    next = next < 0 ? ~next : next;
                }
            }
        }
        return read;
    }

    @Test
    void aConstructorThatDoesMoreIsNotCalledAgain() throws Exception {
        List<@Nullable Object> rows = List.of(new Counted(1), new Counted(5), new Swapped(1, 2), new Empty());
        for (Object row : rows) {
            assertThat(read(List.of(row, row), new SplittableRandom(1))).containsExactly(row, row);
        }
    }

    /** A package that is exported may be closed to reflection all the same. */
    @Test
    void recordsOfAClosedModuleAreKeptAsTheyAre() throws Exception {
        Object row = new UnixDomainPrincipal(() -> "user", () -> "group");
        assertThat(read(List.of(row, row), new SplittableRandom(1))).containsExactly(row, row);
    }

    @Test
    void valuesThatComeAgainAreKeptOnce() {
        CachedBatches few = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        CachedBatches many = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        int rows = 100_000;
        for (int i = 0; i < rows; i++) {
            few.add(new Word("a word that is rather long " + i % 100));
            many.add(new Word("a word that is rather long " + i));
        }
        List<CachedBatch> batches = few.finish();
        many.finish();

        assertThat(few.bytes()).isBetween((long) rows, 2L * rows);
        assertThat(many.bytes()).as("bytes with offsets").isBetween(36L * rows, 42L * rows);
        assertThat(new CachedBatch.Reader().open(batches.get(5)).row(7))
                .isEqualTo(new Word("a word that is rather long " + (5 * Batch.MAX_ROWS + 7) % 100));
    }

    record Numbered(int number, @Nullable String word) {}

    private static List<CachedBatch> numbered(int rows) {
        CachedBatches builder = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        for (int i = 0; i < rows; i++) {
            builder.add(new Numbered(i, i % 1_000 == 7 ? null : "word no. " + i));
        }
        return builder.finish();
    }

    @Test
    void batchesAreCopiedFromAnyPositionAndDistinctStringsAreNotKeptAsObjects() throws Exception {
        int rows = 150_000;
        CachedBatches copies = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
        List<Object> expected = new ArrayList<>();
        CachedBatch.Reader reader = new CachedBatch.Reader();
        ColumnSink sink = new ColumnSink() {
            @Override
            public boolean accept(Object row) {
                throw new AssertionError(row);
            }

            @Override
            public int acceptAll(ColumnRows batch) throws Exception {
                assertThat(copies.addAll(batch)).isEqualTo(batch.size());
                return batch.size();
            }
        };
        for (CachedBatch batch : numbered(rows)) {
            reader.open(batch).offer(3, sink);
            reader.open(batch).pushEach(3, expected::add);
        }

        List<Object> actual = new ArrayList<>();
        for (CachedBatch batch : copies.finish()) {
            reader.open(batch).pushEach(0, actual::add);
        }
        assertThat(actual)
                .isEqualTo(expected)
                .contains(new Numbered(1_007, null), new Numbered(149_999, "word no. 149999"));
        assertThat(copies.bytes()).isBetween(20L * rows, 28L * rows);
    }

    @Test
    void aFilterUnpacksOnlyTheColumnsThatItReads() throws Exception {
        ColumnRows rows = new CachedBatch.Reader().open(numbered(1_000).get(0));
        RowCount count = new RowCount();
        SerializablePredicate<Numbered> even = row -> row.number() % 2 == 0;

        rows.offer(0, new StepSink.Filtering(even, count));

        assertThat(count.rows()).isEqualTo(500);
        assertThat(rows.columns()).extracting(Vector::isLoaded).containsExactly(true, false);
        assertThat(rows.row(8)).isEqualTo(new Numbered(8, "word no. 8"));
    }
}
