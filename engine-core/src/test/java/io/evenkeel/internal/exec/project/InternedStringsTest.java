package io.evenkeel.internal.exec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class InternedStringsTest {
    private static final int ROWS = 100;

    private static Vector[] flat(int first, int distinct) {
        Dictionary strings = Dictionary.flat(Concatenation.STRINGS, ROWS, 0);
        Vector vector = new Vector();
        for (int row = 0; row < ROWS; row++) {
            vector.open(ROWS)[row] = strings.add("é" + (first + row % distinct));
        }
        vector.use(strings);
        return new Vector[] {vector};
    }

    @Test
    void equalStringsOfAllBatchesShareAnId() {
        InternedStrings step = new InternedStrings(0, 1 << 10);
        Set<Long> ids = new HashSet<>();
        for (int batch = 0; batch < 3; batch++) {
            LongStream.of(step.run(flat(batch, 5), ROWS).words(ROWS))
                    .limit(ROWS)
                    .forEach(ids::add);
        }

        assertThat(ids).hasSize(7);
    }

    @Test
    void aFullDictionaryIsReplaced() {
        InternedStrings step = new InternedStrings(0, 1 << 12);
        for (int batch = 0; batch < 50; batch++) {
            Vector interned = step.run(flat(batch * ROWS, ROWS), ROWS);

            assertThat(interned.dictionary().size()).isLessThan(6 * ROWS);
            for (int row = 0; row < ROWS; row++) {
                assertThat(interned.value(row)).isEqualTo("é" + (batch * ROWS + row));
            }
        }
    }
}
