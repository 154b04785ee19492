package io.evenkeel.internal.scheduler.local;

import io.evenkeel.dataset.EngineSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A session and input files for tests of rows with a schema. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SchemaRowsFixture {

    final EngineSession session = EngineSession.builder().master("local[2]").build();

    @TempDir
    Path directory;

    @AfterAll
    void close() {
        session.close();
    }

    String file(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "input", ""), content)
                .toString();
    }
}
