package io.evenkeel.internal.format.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.record.ScalarType;
import io.evenkeel.internal.storage.store.PendingFile;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WrittenPartSerdeTest {
    @Test
    void aPartIsReadAsItWasWritten() {
        WrittenPart plain = new WrittenPart(new PartitionIndex(0), "part-00000", 0, 0);
        WrittenPart partitioned = new WrittenPart(
                new PartitionIndex(100_000),
                "part-100000",
                1L << 40,
                Long.MAX_VALUE,
                List.of(
                        new PendingFile(URI.create("file:///out/city=K%C3%B6ln%252F/part-100000"), 7, ""),
                        new PendingFile(
                                URI.create("s3a://bucket/\u6771\u4eac/part-100000"), 1L << 33, "etag,".repeat(50_000))),
                new PartitionTypes(Map.of("city", ScalarType.STRING, "\ud83d", ScalarType.BIG_DECIMAL)));

        for (WrittenPart part : List.of(plain, partitioned)) {
            assertThat(WrittenPartSerde.deserialize(WrittenPartSerde.serialize(part)))
                    .isEqualTo(part);
        }
    }
}
