package io.evenkeel.internal.exec.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.Seeds;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Batches of keys get the partitions that a comparison with every bound gives. */
final class RangePartitionerTest {

    /** Each maps a small number to a value, so that keys often equal a bound in some or all of their words. */
    private static final List<IntFunction<Object>> FIELDS = List.of(
            n -> n,
            n -> (long) n << 58,
            n -> n == 0 ? -0.0 : n == 9 ? Double.NaN : (n - 1) / 4.0,
            n -> n > 0,
            n -> DayOfWeek.of(Math.floorMod(n, 7) + 1),
            LocalDate::ofEpochDay,
            n -> LocalTime.NOON.plusNanos(n * 400_000_000L),
            n -> Instant.ofEpochMilli(n * 400L),
            n -> LocalDateTime.of(1970, 1, 1, 0, 0).plusNanos(n * 400_000_000L),
            n -> Instant.ofEpochMilli(n * 400L).atOffset(ZoneOffset.ofHours(n % 3)),
            n -> Duration.ofMillis(n * 400L),
            n -> new UUID(n / 3, n % 3),
            n -> BigDecimal.valueOf(n, Math.floorMod(n, 3)),
            n -> "key " + n);

    private final CodecRegistry codecs = new RecordedTask(0, 0).codecs();

    @Test
    void keysOfOneToThreeFields() {
        Seeds.each("RangePartitionerTest", 300, seed -> {
            Random random = new Random(seed);
            List<KeyOrder.Direction> directions = Stream.generate(
                            () -> new KeyOrder.Direction(random.nextBoolean(), random.nextBoolean()))
                    .limit(1 + random.nextInt(3))
                    .toList();
            KeyOrder order = new KeyOrder(directions);
            Supplier<Object> keys = keys(directions.size(), random);
            List<Object> bounds = Stream.generate(keys)
                    .limit(random.nextInt(12))
                    .sorted(order)
                    .toList();
            RangePartitioner partitioner = new RangePartitioner(bounds, order);
            BatchBuilder builder = BatchBuilder.ofValues(codecs);
            for (int rows : List.of(3, 600, 3)) {
                List<Object> batch = Stream.generate(keys).limit(rows).toList();
                builder.clear();
                batch.forEach(builder::add);
                int[] partitions = new int[rows];

                partitioner.partition(builder.build(), partitions);

                assertThat(partitions)
                        .isEqualTo(batch.stream()
                                .mapToInt(key -> partition(key, bounds, order))
                                .toArray());
            }
        });
    }

    private static Supplier<Object> keys(int fields, Random random) {
        IntFunction<Object> field = FIELDS.get(random.nextInt(FIELDS.size()));
        int nullPercent = random.nextInt(3) == 0 ? 10 : 0;
        Supplier<Object> first = () -> random.nextInt(100) < nullPercent ? null : field.apply(random.nextInt(-10, 10));
        if (fields == 1) {
            return first;
        }
        Supplier<Object> rest = keys(fields - 1, random);
        return () -> new Pair<>(first.get(), rest.get());
    }

    private static int partition(Object key, List<Object> bounds, KeyOrder order) {
        long below =
                bounds.stream().filter(bound -> order.compare(bound, key) < 0).count();
        long equal =
                bounds.stream().filter(bound -> order.compare(bound, key) == 0).count();
        return (int) below + (equal > 1 ? 1 : 0);
    }
}
