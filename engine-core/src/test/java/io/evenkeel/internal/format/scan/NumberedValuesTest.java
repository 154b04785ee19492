package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Decimals have several vectors, some of which are the same for all values until a null or another scale appears. */
final class NumberedValuesTest {

    private static final int ENTRIES = 200;

    record Price(@Nullable BigDecimal amount) {}

    private final int[] numbers = new int[Slices.MAX_ROWS];
    private final @Nullable BigDecimal[] entries = new BigDecimal[ENTRIES];
    private int conversions;
    private int lookedUp;

    private static @Nullable BigDecimal entry(SplittableRandom random) {
        return switch (random.nextInt(150)) {
            case 0 -> null;
            case 1 -> BigDecimal.valueOf(random.nextInt(), 5);
            case 2 -> BigDecimal.TEN.pow(30);
            default -> BigDecimal.valueOf(random.nextInt(), 2);
        };
    }

    private boolean convert(int row, ComponentWriter into, int position) {
        conversions++;
        into.set(position, entries[numbers[row]]);
        return true;
    }

    private int lookUp(long[] words, int bound, long[] into, int at, int count) {
        int row = 0;
        for (; row < count && numbers[row] < bound; row++) {
            into[at + row] = words[numbers[row]];
            lookedUp++;
        }
        return row;
    }

    @Test
    void rowsHaveTheValuesOfTheirNumbers() {
        Seeds.each("NumberedValuesTest", 20, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ScanBatch batch = ScanBatch.of(Price.class).orElseThrow();
            NumberedValues values = new NumberedValues(this::convert);
            for (int dictionary = 0; dictionary < 3; dictionary++) {
                Arrays.setAll(entries, id -> entry(random));
                values.clear();
                conversions = 0;
                List<Price> expected = new ArrayList<>();
                for (int bound = 1; batch.room() > 0; bound = Math.min(ENTRIES, bound + 20)) {
                    int count = Math.min(batch.room(), 1 + random.nextInt(200));
                    for (int row = 0; row < count; row++) {
                        numbers[row] = random.nextInt(bound);
                        expected.add(new Price(entries[numbers[row]]));
                    }
                    int known = values.writeKnown(this::lookUp, count, bound, batch.column(0), batch.size());
                    System.arraycopy(numbers, known, numbers, 0, count - known);
                    assertThat(values.write(numbers, count - known, bound, batch.column(0), batch.size() + known))
                            .isEqualTo(count - known);
                    batch.added(count);
                }
                ColumnRows rows = batch.rows();
                assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList())
                        .isEqualTo(expected);
                assertThat(conversions).isLessThanOrEqualTo(ENTRIES);
                batch.clear();
            }
        });
        assertThat(lookedUp).isPositive();
    }

    record Name(@Nullable String text) {}

    @Test
    void newStringsAreConvertedTogether() {
        Seeds.each("NumberedValuesTest#newStringsAreConvertedTogether", 20, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ScanBatch batch = ScanBatch.of(Name.class).orElseThrow();
            for (int dictionary = 0; dictionary < 3; dictionary++) {
                List<byte[]> strings = Stream.generate(
                                () -> "aé語".substring(random.nextInt(4)).repeat(random.nextInt(9))
                                        + (random.nextBoolean() ? "" : random.nextInt(500)))
                        .limit(600)
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))
                        .collect(Collectors.toCollection(ArrayList::new));
                assertThat(writeStrings(strings, random, batch)).isEmpty();
                strings.set(0, new byte[] {'a', (byte) 0xC3});
                assertThat(writeStrings(strings, random, batch)).contains(0);
            }
        });
    }

    /** Writes and checks a batch that starts with entry 0. Returns the entries that were converted singly. */
    private List<Integer> writeStrings(List<byte[]> strings, SplittableRandom random, ScanBatch batch) {
        Slices slices = new Slices(strings.size());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int id = 0; id < strings.size(); id++) {
            slices.starts()[id] = bytes.size();
            slices.lengths()[id] = strings.get(id).length;
            bytes.writeBytes(strings.get(id));
        }
        slices.pointInto(Arrays.copyOf(bytes.toByteArray(), bytes.size() + Slices.SLACK));
        IntFunction<Name> name =
                id -> new Name(id == strings.size() ? null : new String(strings.get(id), StandardCharsets.UTF_8));
        List<Integer> single = new ArrayList<>();
        NumberedValues values = new NumberedValues((row, into, position) -> {
            single.add(numbers[row]);
            into.set(position, name.apply(numbers[row]).text());
            return true;
        });
        List<Name> expected = new ArrayList<>();
        while (batch.room() > 0) {
            int count = Math.min(batch.room(), 1 + random.nextInt(Slices.MAX_ROWS));
            for (int row = 0; row < count; row++) {
                numbers[row] = expected.isEmpty() ? 0 : random.nextInt(strings.size() + 1);
                expected.add(name.apply(numbers[row]));
            }
            values.addStrings(numbers, count, slices, batch.column(0));
            assertThat(values.write(numbers, count, strings.size() + 1, batch.column(0), batch.size()))
                    .isEqualTo(count);
            batch.added(count);
        }
        ColumnRows rows = batch.rows();
        assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList()).isEqualTo(expected);
        batch.clear();
        single.removeIf(id -> id == strings.size());
        return single;
    }
}
