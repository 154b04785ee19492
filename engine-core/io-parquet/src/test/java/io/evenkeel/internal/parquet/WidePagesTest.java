package io.evenkeel.internal.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.exec.operator.RecordedTask;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.parquet.ParquetCompression;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.internal.column.columnindex.OffsetIndex;
import org.apache.parquet.io.LocalInputFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WidePagesTest {
    private record Four(int a, int b, int c, int d) {}

    private record Sixteen(Four a, Four b, Four c, Four d) {}

    private record Wide(Sixteen a, Sixteen b, Sixteen c, Sixteen d) {}

    @Test
    void thePagesOfManyColumnsHaveFewerRows(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("wide.parquet");
        Four four = new Four(1, 2, 3, 4);
        Sixteen part = new Sixteen(four, four, four, four);
        try (OutputStream out = Files.newOutputStream(file);
                RowWriter<Wide> writer = new ParquetFormat<>(Wide.class, ParquetCompression.NONE, 1 << 25)
                        .open(out, new RecordedTask(0, 0))) {
            for (int row = 0; row < 10_000; row++) {
                writer.write(new Wide(part, part, part, part));
            }
            writer.finish();
        }

        try (ParquetFileReader reader = ParquetFileReader.open(
                new LocalInputFile(file),
                ParquetReadOptions.builder(new PlainParquetConfiguration())
                        .withCodecFactory(new PageCodecs())
                        .build())) {
            OffsetIndex pages = reader.readOffsetIndex(
                    reader.getRowGroups().get(0).getColumns().get(63));
            assertThat(pages.getPageCount()).isEqualTo(2);
            assertThat(pages.getFirstRowIndex(1)).isEqualTo(8_192);
        }
    }
}
