package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.ByteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bounds of a page agree with the order of Parquet's library. */
class BinaryEncoderTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void boundsOfValuesWithCommonPrefixes(boolean areDecimals) {
        PrimitiveType type = areDecimals
                ? Types.required(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                        .length(16)
                        .as(LogicalTypeAnnotation.decimalType(2, 38))
                        .named("value")
                : Types.required(PrimitiveTypeName.BINARY).named("value");
        Random random = new Random(1);
        for (int page = 0; page < 2_000; page++) {
            ValueEncoder encoder = ValueEncoder.of(type);
            List<Binary> values = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                byte[] bytes = new byte[areDecimals ? 16 : random.nextInt(30)];
                for (int changed = 0; changed < 2 && bytes.length > 0; changed++) {
                    bytes[random.nextInt(bytes.length)] = (byte) (64 * random.nextInt(4));
                }
                values.add(Binary.fromConstantByteArray(bytes));
                encoder.addPhysical(values.get(i));
            }
            Statistics<?> statistics = Statistics.createStats(type);
            encoder.finishPage(new ByteWriter(0), statistics);

            assertThat(statistics.getMinBytes())
                    .isEqualTo(
                            Collections.min(values, type.<Binary>comparator()).getBytes());
            assertThat(statistics.getMaxBytes())
                    .isEqualTo(
                            Collections.max(values, type.<Binary>comparator()).getBytes());
        }
    }
}
