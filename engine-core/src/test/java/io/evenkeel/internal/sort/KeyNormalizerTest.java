package io.evenkeel.internal.sort;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.testing.Seeds;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class KeyNormalizerTest {

    /** The limits of each length in UTF-8, and surrogates, which pair up by chance. */
    private static final String CHARACTERS =
            "\0a\u007f\u0080\u00ff\u07ff\u0800\ud7ff\ud800\udbff\udc00\udfff\ue000\uffff";

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(5), 0, CHARACTERS.length()).forEach(at -> text.append(CHARACTERS.charAt(at)));
        return text.toString();
    }

    @Test
    void theBytesOfStringsHaveTheOrderOfTheirChars() {
        Seeds.each("KeyNormalizerTest", 2, seed -> {
            Random random = new Random(seed);
            List<String> strings =
                    IntStream.range(0, 3_000).mapToObj(row -> text(random)).toList();
            BatchBuilder builder = BatchBuilder.ofKeys(new RecordedTask(0, 0).codecs());
            strings.forEach(builder::add);
            Batch keys = builder.build();
            KeyOrder ascending = new KeyOrder(List.of(new KeyOrder.Direction(false, true)));
            KeyNormalizer normalizer = Objects.requireNonNull(KeyNormalizer.of(keys.rowType(), ascending));
            byte[][] normalized = new byte[strings.size()][];
            Arrays.setAll(normalized, row -> {
                ByteWriter out = new ByteWriter(0);
                normalizer.write(keys, row, out);
                return out.toByteArray();
            });

            assertThat(IntStream.range(0, strings.size())
                            .boxed()
                            .sorted(Comparator.comparing(row -> normalized[row], Arrays::compareUnsigned))
                            .map(strings::get))
                    .isEqualTo(strings.stream().sorted().toList());
        });
    }
}
