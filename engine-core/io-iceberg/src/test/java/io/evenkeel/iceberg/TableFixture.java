package io.evenkeel.iceberg;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.internal.parquet.DataFileFormat;
import io.evenkeel.internal.parquet.DataFileWriter;
import io.evenkeel.internal.parquet.TableFiles;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.parquet.ParquetCompression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One session for the tests of a class, and the library's own view of their tables. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the tests
abstract class TableFixture {

    EngineSession session;
    Path root;

    @BeforeAll
    void start(@TempDir Path directory) {
        root = directory;
        session = EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.text.minSplitSize", "1k")
                .build();
    }

    @AfterAll
    void stop() {
        session.close();
    }

    /** Returns a new location, with characters that a URI would escape. */
    String newLocation() {
        return root + "/a b%41/" + UUID.randomUUID();
    }

    static Table load(String location) {
        return new DirectoryHome(location, Map.of()).load().orElseThrow();
    }

    static List<FileScanTask> files(String location) {
        List<FileScanTask> files = new ArrayList<>();
        load(location).newScan().includeColumnStats().planFiles().forEach(files::add);
        return files;
    }

    static List<Path> parquetFiles(String location) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(location))) {
            return files.filter(file -> file.toString().endsWith(".parquet"))
                    .sorted()
                    .toList();
        }
    }

    /** Commits global equality deletes, as Flink writes them. The table must have had an unpartitioned spec. */
    static void deleteByEquality(String location, List<?> keys, String... columns) throws IOException {
        Table table = load(location);
        org.apache.iceberg.Schema schema = table.schema().select(columns);
        DataFileFormat format = new DataFileFormat(
                IcebergTypes.schema(schema),
                RowClass.of(keys.get(0).getClass()),
                Set.of(),
                ParquetCompression.NONE,
                1 << 20);
        try (DataFileWriter writer = TableFiles.create(format, location + "/data/" + UUID.randomUUID() + ".parquet")) {
            for (Object key : keys) {
                writer.write(key);
            }
            WrittenFile file = writer.finish(List.of());
            PartitionSpec global = table.specs().values().stream()
                    .filter(PartitionSpec::isUnpartitioned)
                    .findFirst()
                    .orElseThrow();
            table.newRowDelta()
                    .addDeletes(FileMetadata.deleteFileBuilder(global)
                            .ofEqualityDeletes(Stream.of(columns)
                                    .mapToInt(name -> schema.findField(name).fieldId())
                                    .toArray())
                            .withPath(file.location())
                            .withFileSizeInBytes(file.size())
                            .withRecordCount(file.rows())
                            .build())
                    .commit();
        }
    }
}
