package io.evenkeel.internal.storage.hadoop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.delta.DeltaTables;
import io.evenkeel.file.SaveMode;
import io.evenkeel.iceberg.IcebergTables;
import io.evenkeel.internal.parquet.TableStorage;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Iceberg and Delta tables on a server with the protocol of S3. */
@Tag("integration")
class S3TablesTest {

    record Sale(long id, String shop) {}

    @Test
    void tablesAreWrittenAndRead(@TempDir Path scratch) throws Exception {
        try (S3Server server = S3Server.start();
                EngineSession session = server.session(scratch)) {
            server.files().createContainer("bucket");
            Dataset<Sale> first = session.of(List.of(new Sale(1, "a"), new Sale(2, "a")));
            Dataset<Sale> second = session.of(List.of(new Sale(2, "b")));

            IcebergTables.write(first, "s3a://bucket/iceberg")
                    .partitionBy("shop")
                    .saveRecords(Sale.class);
            IcebergTables.write(second, "s3a://bucket/iceberg").upsertBy("id").saveRecords(Sale.class);
            assertThat(IcebergTables.read(session, "s3a://bucket/iceberg")
                            .records(Sale.class)
                            .collect())
                    .containsExactlyInAnyOrder(new Sale(1, "a"), new Sale(2, "b"));

            DeltaTables.write(first, "s3a://bucket/delta").partitionBy("shop").saveRecords(Sale.class);
            DeltaTables.write(second, "s3a://bucket/delta")
                    .mode(SaveMode.APPEND)
                    .saveRecords(Sale.class);
            assertThat(DeltaTables.read(session, "s3a://bucket/delta")
                            .records(Sale.class)
                            .collect())
                    .containsExactlyInAnyOrder(new Sale(1, "a"), new Sale(2, "a"), new Sale(2, "b"));

            assertThatThrownBy(() ->
                            TableStorage.createIfAbsent("s3a://bucket/iceberg/metadata/v1.metadata.json", new byte[1]))
                    .isInstanceOf(FileAlreadyExistsException.class);

            // Both formats replace a small file at a commit, and read it again at once.
            for (byte version = 1; version <= 3; version++) {
                TableStorage.replace("s3a://bucket/hint", new byte[] {version});
                try (InputStream hint = TableStorage.open("s3a://bucket/hint")) {
                    assertThat(hint.readAllBytes()).containsExactly(version);
                }
            }
        }
    }
}
