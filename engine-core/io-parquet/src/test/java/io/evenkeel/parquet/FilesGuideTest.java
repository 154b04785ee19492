package io.evenkeel.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testing.PageProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of {@code docs/files.md}, as they stand there. */
@Tag("integration")
final class FilesGuideTest {

    private static final String SESSION =
            "EngineSession session = EngineSession.builder().master(\"local[2]\").build();\n";

    private final List<PageProgram> programs;

    FilesGuideTest() throws Exception {
        programs = PageProgram.of("docs/files.md");
        assertThat(programs).hasSize(2);
    }

    @Test
    void columnsWithOtherNamesAreRead(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("orders.csv"), "Order no.,Unit price (EUR)\n7,2.50\n");
        assertThat(programs.get(0)
                        .run(
                                directory,
                                "",
                                SESSION,
                                "System.out.println(session.csv(\"orders.csv\").records(Order.class).collect());"
                                        + " session.close();\n"))
                .contains("[Order[id=7, price=2.50]]");
    }

    @Test
    void parquetIsReadAndWritten(@TempDir Path directory) throws Exception {
        assertThat(programs.get(1)
                        .run(
                                directory,
                                "import io.evenkeel.parquet.*;\n",
                                SESSION
                                        + "ParquetFiles.write(session.of(List.of(new Visit(1, null, List.of(3, 4)))),"
                                        + " \"visits.parquet\").saveRecords(Visit.class);\n",
                                "System.out.println(ParquetFiles.read(session,"
                                        + " \"out\").records(Visit.class).collect()); session.close();\n"))
                .contains("[Visit[userId=1, page=null, clicks=[3, 4]]]");
    }
}
