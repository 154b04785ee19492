package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.vector.ValueColumn;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is kept takes about what is reckoned for it. */
final class KeptColumnsTest {
    record Row(int number, String text) {}

    @Test
    void textsThatArePackedAreNotKeptAsObjectsToo() {
        int count = 2_000;
        Object[] columns = {
            new int[count],
            ValueColumn.of(
                    String.class,
                    null,
                    IntStream.range(0, count).mapToObj(i -> "text " + i).toArray(String[]::new))
        };
        ColumnRows rows =
                new ColumnRows(new ColumnBatch(RecordLoops.of(Row.class).orElseThrow(), columns, count, 0, null), 1);

        ColumnBatch kept = new KeptColumns(new ObjectSizes()).copy(rows);

        assertThat(kept.row(6)).isEqualTo(new Row(0, "text 7"));
        assertThat(kept.bytes()).isBetween(14L * count, 20L * count);
        assertThat(((ValueColumn) kept.columns()[1]).dictionary().size()).isOne();
    }
}
