package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The hash of a row depends on its encoding alone. */
@SuppressWarnings("NullAway") // components may be null
final class EncodingHasherTest {
    public record Sample(String text, Long left, Long right, double number, BigDecimal decimal) {}

    private static final CodecRegistry CODECS =
            new CodecRegistry(Sample.class.getClassLoader(), CodecSettings.from(Configuration.empty()));

    private static List<Long> hashes(List<Sample> rows) {
        Batch batch = new Batch(RowType.of(CODECS.forValue(rows.get(0))));
        rows.forEach(row -> batch.add(row, new ByteWriter(0)));
        return Arrays.stream(new EncodingHasher().of(batch), 0, rows.size())
                .boxed()
                .toList();
    }

    @Test
    void rowsThatDifferInAnyWayHaveDifferentHashesWhateverTheirBatch() {
        List<Sample> rows = new ArrayList<>();
        for (String text : Arrays.asList(null, "", "a")) {
            for (Long left : Arrays.asList(null, 0L, 1L)) {
                for (Long right : Arrays.asList(null, 0L, 1L)) {
                    for (String decimal : List.of("0", "1.0", "1.00", "1".repeat(30), "2".repeat(30))) {
                        rows.add(new Sample(text, left, right, 0.0, new BigDecimal(decimal)));
                        rows.add(new Sample(text, left, right, -0.0, new BigDecimal(decimal)));
                    }
                }
            }
        }
        assertThat(hashes(rows))
                .doesNotHaveDuplicates()
                .isEqualTo(rows.stream().map(row -> hashes(List.of(row)).get(0)).toList());
    }
}
