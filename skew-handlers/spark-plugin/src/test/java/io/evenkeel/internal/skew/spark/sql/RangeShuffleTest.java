package io.evenkeel.internal.skew.spark.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.apache.spark.sql.catalyst.InternalRow;
import org.apache.spark.sql.catalyst.expressions.UnsafeRow;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("integration") // the rows of this Spark need JDK 17
class RangeShuffleTest {

    @ParameterizedTest
    @CsvSource({"16, 300", "800, 10", "16000, 1"})
    void aSampleIsLimitedInRowsAndBytes(int rowBytes, int expectedRows) {
        InternalRow row = UnsafeRow.createFromByteArray(rowBytes, 1);

        RangeShuffle.Sample sample = new RangeShuffle.TakeSample(300, 8000)
                .summarize(Stream.generate(() -> row).limit(1000).iterator());

        assertThat(sample.rows()).hasSize(expectedRows);
        assertThat(sample.population()).isEqualTo(1000);
    }
}
