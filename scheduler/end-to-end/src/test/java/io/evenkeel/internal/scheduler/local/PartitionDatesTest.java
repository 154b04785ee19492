package io.evenkeel.internal.scheduler.local;

import static io.evenkeel.file.Condition.column;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.CsvReader;
import io.evenkeel.file.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A predicate reads the dates of partition directories as the rows do. */
class PartitionDatesTest extends SchemaRowsFixture {

    record Sale(int id, LocalDate day) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPredicateUsesTheGivenOrderOfDayAndMonth(boolean dayFirst) throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve("day=01-02-2026")).resolve("a.csv"), "id\n1\n");
        Files.writeString(
                Files.createDirectory(directory.resolve("day=02-01-2026")).resolve("a.csv"), "id\n2\n");
        CsvReader reader = session.csv(directory.toString()).dayFirst(dayFirst);
        Sale february = new Sale(dayFirst ? 1 : 2, LocalDate.of(2026, 2, 1));
        Condition late = column("day").atLeast(february.day());

        for (Condition condition : List.of(
                late, late.or(column("id").equalTo(3)), column("day").equalTo(dayFirst ? "1/2/2026" : "2/1/2026"))) {
            assertThat(reader.where(condition).records(Sale.class).collect()).containsExactly(february);
        }
        assertThat(reader.where(late).rows("id").collect()).containsExactly(List.of(String.valueOf(february.id())));
        assertThat(reader.where(late).records(Sale.class).explain()).contains("1 of 2 files are skipped");
    }
}
