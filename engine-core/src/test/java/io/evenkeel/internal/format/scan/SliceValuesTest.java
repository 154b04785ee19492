package io.evenkeel.internal.format.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Strings that come as bytes are the same in vectors, with a shared dictionary and with flat ones. */
class SliceValuesTest {

    record Word(@Nullable String word) {}

    private final Slices slices = new Slices(Slices.MAX_ROWS);
    private final @Nullable String[] texts = new String[Slices.MAX_ROWS];

    private void draw(SplittableRandom random, int count) {
        int different = 1 << random.nextInt(20);
        String odd = List.of("", "", "\0", "é", "語", "x".repeat(random.nextInt(20) == 0 ? 300_000 : 300))
                .get(random.nextInt(6));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int row = 0; row < count; row++) {
            int number = random.nextInt(different);
            String text = number == 1 ? "" : "a".repeat(number % 19) + number + (random.nextInt(50) == 0 ? odd : "");
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            texts[row] = random.nextInt(40) == 0 ? null : text;
            slices.starts()[row] = out.size();
            slices.lengths()[row] = texts[row] == null ? Slices.ABSENT : bytes.length;
            out.writeBytes(bytes);
            out.write(random.nextInt());
        }
        slices.pointInto(Arrays.copyOf(out.toByteArray(), out.size() + Slices.SLACK));
    }

    @Test
    void columnsHaveTheTextsOfTheBytes() {
        Seeds.each("SliceValuesTest", 10, seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            ScanBatch open = ScanBatch.of(Word.class).orElseThrow();
            SliceValues values = new SliceValues(slices, Quoting.NONE, row -> texts[row], null, 100);
            for (int batch = 0; batch < 10; batch++) {
                List<Word> expected = new ArrayList<>();
                ComponentWriter column = open.column(0);
                while (open.room() > 0) {
                    int count = Math.min(open.room(), 1 + random.nextInt(Slices.MAX_ROWS));
                    draw(random, count);
                    if (batch >= 3 && batch <= 5) {
                        int first = batch * Batch.MAX_ROWS + open.size();
                        for (int row = 0; row < count; row++) {
                            texts[row] = "a long and distinct string " + (first + row);
                            column.set(open.size() + row, texts[row]);
                        }
                    } else {
                        assertThat(values.write(column, open.size(), count)).isEqualTo(count);
                    }
                    int taken = count - random.nextInt(2);

                    open.added(taken);
                    Arrays.stream(texts, 0, taken).forEach(text -> expected.add(new Word(text)));
                }
                assertThat(column.takesBytes()).isEqualTo(batch > 5);
                ColumnRows rows = open.rows();
                assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList())
                        .isEqualTo(expected);
                open.clear();
                if (batch == 2) {
                    open = ScanBatch.of(Word.class).orElseThrow();
                }
            }
        });
    }

    @Test
    void aLargeDictionaryTakesStringsAsBytesAndAsObjects() {
        SplittableRandom random = new SplittableRandom(1);
        ScanBatch open = ScanBatch.of(Word.class).orElseThrow();
        SliceValues values = new SliceValues(slices, Quoting.NONE, row -> texts[row], null, 1);
        for (int batch = 0; batch < 80; batch++) {
            List<Word> expected = new ArrayList<>();
            while (open.room() > 0) {
                Word word = new Word("w" + (random.nextBoolean() ? 0 : random.nextInt(30_000)));
                byte[] bytes = Objects.requireNonNull(word.word()).getBytes(StandardCharsets.UTF_8);
                slices.pointInto(Arrays.copyOf(bytes, bytes.length + Slices.SLACK));
                slices.starts()[0] = 0;
                slices.lengths()[0] = bytes.length;
                if (random.nextInt(10) == 0) {
                    open.add(word);
                } else {
                    open.added(values.write(open.column(0), open.size(), 1));
                }
                expected.add(word);
            }
            ColumnRows rows = open.rows();
            assertThat(IntStream.range(0, rows.size()).mapToObj(rows::row).toList())
                    .isEqualTo(expected);
            open.clear();
        }
        assertThat(open.column(0).dictionary().size())
                .as("some strings have two entries")
                .isBetween(30_002, 60_000);
    }

    @Test
    void aDictionaryIsDroppedWhenItsMemoryIsDenied() {
        ScanBatch open = ScanBatch.of(Word.class).orElseThrow();
        long[] largest = {0};
        open.accountTo(bytes -> {
            largest[0] = Math.max(largest[0], bytes);
            return bytes == 0;
        });
        for (int word = 0; word < 60_000; word++) {
            open.add(new Word("w" + word * 9 / 10)); // without any repeats it would be dropped anyway
            if (open.room() == 0) {
                open.clear();
            }
        }
        assertThat(largest[0]).isPositive();
        assertThat(open.column(0).isFlat()).isTrue();
    }

    @Test
    void manyStringsShareADictionaryOnlyIfTheirSetIsLimited() {
        SplittableRandom random = new SplittableRandom(1);
        assertThat(endsFlat(row -> row % 2 == 0 ? 0 : random.nextInt(100_000))).isFalse();
        assertThat(endsFlat(row -> row / 5)).isTrue();
    }

    private boolean endsFlat(IntUnaryOperator numberOfRow) {
        ScanBatch open = ScanBatch.of(Word.class).orElseThrow();
        SliceValues values = new SliceValues(slices, Quoting.NONE, row -> null, null, 1);
        for (int row = 0; row < 400_000; row++) {
            byte[] bytes = ("w" + numberOfRow.applyAsInt(row)).getBytes(StandardCharsets.UTF_8);
            slices.pointInto(Arrays.copyOf(bytes, bytes.length + Slices.SLACK));
            slices.lengths()[0] = bytes.length;
            open.added(values.write(open.column(0), open.size(), 1));
            if (open.room() == 0) {
                open.clear();
            }
        }
        return open.column(0).isFlat();
    }

    @Test
    void stringsThatPassAFilterAreNotLookedUpIfTheScanDoesNot() {
        for (boolean areDistinct : List.of(false, true)) {
            ScanBatch tested = ScanBatch.of(Word.class).orElseThrow();
            ScanBatch passed = ScanBatch.of(Word.class).orElseThrow();
            if (areDistinct) {
                tested.column(0).expectDistinct();
            }
            for (int batch = 0; batch < 2; batch++) {
                tested.column(0).set(0, "w");
                tested.added(1);
                passed.column(0).copy(tested.column(0), new int[] {0}, 1, 0, new Vector());
                passed.added(1);
                tested.clear();
                passed.clear();
            }
            assertThat(passed.column(0).isFlat()).isEqualTo(areDistinct);
        }
    }

    @Test
    void nullsDoNotCountAsRepeatedStrings() {
        ScanBatch open = ScanBatch.of(Word.class).orElseThrow();
        SliceValues values = new SliceValues(slices, Quoting.NONE, row -> null, null, 1);
        for (int row = 0; row < 40_000; row++) {
            byte[] bytes = ("w" + row).getBytes(StandardCharsets.UTF_8);
            slices.pointInto(Arrays.copyOf(bytes, bytes.length + Slices.SLACK));
            slices.lengths()[0] = bytes.length;
            slices.lengths()[1] = Slices.ABSENT;
            open.added(values.write(open.column(0), open.size(), 2));
            if (open.room() < 2) {
                open.clear();
            }
        }
        assertThat(open.column(0).takesBytes()).isTrue();
    }
}
