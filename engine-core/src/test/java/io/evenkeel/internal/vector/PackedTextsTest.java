package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.project.CachedBatches;
import io.evenkeel.internal.exec.project.RowBatch;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Texts come out as they went in, whatever characters they have. */
class PackedTextsTest {

    record Word(@Nullable String word, int number) {}

    private static @Nullable String text(Random random, int highest) {
        if (random.nextInt(10) == 0) {
            return null;
        }
        char[] characters = new char[random.nextInt(12)];
        for (int i = 0; i < characters.length; i++) {
            characters[i] = (char) random.nextInt(highest);
        }
        return new String(characters);
    }

    @Test
    void textsComeOutAsTheyWentIn() {
        Seeds.each("PackedTextsTest", 40, seed -> {
            Random random = new Random(seed);
            int highest = random.nextBoolean() ? 1 << 8 : 1 << 16;
            @Nullable String[] texts = new String[random.nextInt(500)];
            Arrays.setAll(texts, i -> text(random, highest));
            int count = random.nextInt(texts.length + 1);
            PackedTexts packed = Objects.requireNonNull(PackedTexts.of(texts, count));
            for (int i = 0; i < count; i++) {
                assertThat(packed.get(i)).isEqualTo(texts[i]);
            }
        });
    }

    @Test
    void textsThatAllDifferTakeHalfOfWhatObjectsTake() {
        CachedBatches builder = new CachedBatches(new ObjectSizes());
        int rows = 400_000;
        for (int i = 0; i < rows; i++) {
            builder.add(new Word(i % 1000 == 7 ? null : "word no. " + i, i));
        }
        List<RowBatch> batches = builder.finish();
        assertThat(builder.bytes()).isLessThan(44L * rows);
        int next = 0;
        for (RowBatch batch : batches) {
            for (int at = 0; at < batch.size(); at++, next++) {
                assertThat(batch.row(at)).isEqualTo(new Word(next % 1000 == 7 ? null : "word no. " + next, next));
            }
        }
        assertThat(next).isEqualTo(rows);
    }
}
