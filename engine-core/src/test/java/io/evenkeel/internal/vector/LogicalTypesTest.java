package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.project.BatchView;
import io.evenkeel.internal.exec.project.CachedBatch;
import io.evenkeel.internal.exec.project.CachedBatches;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.project.RowProjection;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.spill.TestBatches;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Dates, times, UUIDs, enums and decimals are stored as words, and keep their values, encodings and hashes. */
@SuppressWarnings("NullAway") // components may be null
final class LogicalTypesTest {

    enum Colour {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "has a class of its own";
            }
        },
        BLUE
    }

    record Row(
            LocalDate day,
            LocalDateTime time,
            Instant instant,
            Duration duration,
            UUID id,
            Colour colour,
            BigDecimal amount) {}

    record Times(Year year, YearMonth month, MonthDay day, LocalTime time, OffsetDateTime withOffset) {}

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static Row row(SplittableRandom random, boolean hasNulls) {
        int nanos = random.nextBoolean() ? 0 : random.nextInt(1_000_000_000);
        LocalDate day =
                oneOf(random, LocalDate.MIN, LocalDate.MAX, LocalDate.ofEpochDay(random.nextInt(-20_000, 60_000)));
        BigInteger digits = BigInteger.TEN.pow(random.nextInt(22)).subtract(BigInteger.valueOf(random.nextInt(2)));
        Object[] values = {
            day,
            day.atTime(LocalTime.ofSecondOfDay(random.nextInt(86_400)).withNano(nanos)),
            oneOf(random, Instant.MIN, Instant.MAX, Instant.ofEpochSecond(random.nextInt(), nanos)),
            Duration.ofSeconds(oneOf(random, Long.MIN_VALUE, Long.MAX_VALUE, -1L, random.nextLong()), nanos),
            new UUID(oneOf(random, Long.MIN_VALUE, random.nextLong()), random.nextLong(-1, 2)),
            oneOf(random, Colour.values()),
            new BigDecimal(
                    random.nextBoolean() ? digits : digits.negate(),
                    oneOf(random, 0, 2, -3, 40, Integer.MIN_VALUE, Integer.MAX_VALUE))
        };
        Arrays.setAll(values, i -> hasNulls && random.nextInt(8) == 0 ? null : values[i]);
        return new Row(
                (LocalDate) values[0],
                (LocalDateTime) values[1],
                (Instant) values[2],
                (Duration) values[3],
                (UUID) values[4],
                (Colour) values[5],
                (BigDecimal) values[6]);
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static List<Object> rows(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int firstNull = 1 + random.nextInt(1_200);
        return IntStream.range(0, 1_000)
                .<Object>mapToObj(i -> row(random, i >= firstNull))
                .toList();
    }

    private static void assertHolds(Batch batch, List<Object> rows) {
        assertThat(IntStream.range(0, batch.size()).mapToObj(batch::value).toList())
                .isEqualTo(rows);
        assertThat(Arrays.copyOf(new BatchHasher().of(batch), rows.size()))
                .isEqualTo(rows.stream().mapToLong(StructuralHash::hash).toArray());
    }

    @Test
    void onlyDecimalsHaveAColumnOfEncodedValues() {
        Batch batch = new Batch(RowType.of(codecs.forValue(rows(1).get(0))));

        assertThat(IntStream.range(0, batch.columns()).filter(batch::isEncoded)).containsExactly(batch.columns() - 1);
    }

    @Test
    void timesWithoutAStoredEncodingAreWordsOnlyWithinASession() {
        List<Object> rows = List.of(
                new Times(null, null, null, null, null),
                new Times(
                        Year.of(Year.MIN_VALUE),
                        YearMonth.of(Year.MIN_VALUE, 1),
                        MonthDay.of(2, 29),
                        LocalTime.MIN,
                        OffsetDateTime.MIN),
                new Times(Year.of(-1), YearMonth.of(-1, 12), MonthDay.of(12, 31), LocalTime.MAX, OffsetDateTime.MAX));
        BatchBuilder builder = BatchBuilder.ofKeys(codecs);
        rows.forEach(builder::add);
        Batch batch = builder.build();
        assertHolds(batch, rows);
        assertThat(IntStream.range(0, batch.columns())).noneMatch(batch::isEncoded);
        assertThat(rows)
                .noneMatch(
                        row -> codecs.forFiles().widened(null, row).descriptor().contains("session"));
    }

    @Test
    void valuesSurviveEveryWayIntoAndOutOfABatch() {
        Seeds.each("LogicalTypesTest#batches", 10, seed -> {
            List<Object> rows = rows(seed);
            BatchBuilder builder = BatchBuilder.ofKeys(codecs);
            rows.forEach(builder::add);
            Batch built = builder.build();
            assertHolds(built, rows);

            Batch decoded = new Batch(built.rowType());
            rows.forEach(row -> decoded.add(row, new ByteWriter(0)));
            assertHolds(decoded, rows);

            ByteWriter serialized = new ByteWriter(0);
            new BatchSerde().serialize(built, IntStream.range(0, rows.size()).toArray(), 0, rows.size(), serialized);
            new BatchSerde().deserialize(serialized, decoded);
            assertHolds(decoded, rows);

            List<Object> read = new ArrayList<>();
            new BatchView(built.rowType()).of(decoded).pushEach(0, read::add);
            assertThat(read).isEqualTo(rows);
        });
    }

    @Test
    void cachedValuesAreProjectedIntoBatches() {
        Seeds.each("LogicalTypesTest#cache", 10, seed -> {
            List<Object> rows = rows(seed);
            CachedBatches cache = new CachedBatches(new ObjectSizes(), TestBatches.CODECS);
            rows.forEach(cache::add);
            Batch all = new Batch(RowType.of(codecs.forValue(rows.get(0))));
            for (CachedBatch cached : cache.finish()) {
                ColumnRows columns = new CachedBatch.Reader().open(cached);
                Batch some = new Batch(all.rowType());
                int[] positions = IntStream.range(0, cached.size()).toArray();
                assertThat(RowProjection.of(columns, row -> row)
                                .orElseThrow()
                                .project(columns, positions, positions.length, some))
                        .isTrue();
                all.append(some);
            }
            assertHolds(all, rows);
        });
    }

    @Test
    void keysAreEqualExactlyIfTheirValuesAre() {
        SplittableRandom random = new SplittableRandom(5);
        List<BigDecimal> keys = IntStream.range(0, 2_000)
                .mapToObj(i -> row(random, false).amount())
                .toList();
        BatchBuilder builder = BatchBuilder.ofKeys(codecs);
        keys.forEach(builder::add);
        GroupByHash table = GroupByHash.of(builder.rowType());
        int[] groups = new int[keys.size()];

        table.add(builder.build(), groups);

        List<BigDecimal> distinct = keys.stream().distinct().toList();
        assertThat(Arrays.stream(groups).map(group -> Math.max(group, ~group)).toArray())
                .isEqualTo(keys.stream().mapToInt(distinct::indexOf).toArray());
    }
}
