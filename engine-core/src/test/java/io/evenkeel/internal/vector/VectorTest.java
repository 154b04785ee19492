package io.evenkeel.internal.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.spill.TestBatches;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VectorTest {
    private static final Codec<Object> STRINGS = TestBatches.CODECS.forValue("");

    private static Vector strings(String... values) {
        Vector vector = new Vector();
        for (int row = 0; row < values.length; row++) {
            vector.setLast(row, vector.ownDictionary(STRINGS, row).add(values[row]));
        }
        return vector;
    }

    private static List<Object> values(Vector vector, int rows) {
        return IntStream.range(0, rows).mapToObj(vector::value).toList();
    }

    @Test
    void itIsConstantUntilARowDiffers() {
        Vector vector = new Vector();
        IntStream.range(0, 5).forEach(row -> vector.setLast(row, 7));
        assertThat(vector.isConstant()).isTrue();

        vector.setLast(5, 8);

        assertThat(vector.isConstant()).isFalse();
        assertThat(vector.words(6)).startsWith(7, 7, 7, 7, 7, 8);
    }

    @Test
    void aLazyVectorIsFilledOnceAndOnlyIfItIsRead() {
        AtomicInteger loads = new AtomicInteger();
        Vector vector = new Vector();
        vector.defer(into -> into.fill(loads.incrementAndGet()));
        assertThat(loads).hasValue(0);

        assertThat(vector.get(3) + vector.get(4)).isEqualTo(2);
        assertThat(loads).hasValue(1);
    }

    @Test
    void appendingLeavesTheDictionariesOfOthersUnchanged() {
        Vector first = strings("a", "b");
        Vector both = new Vector();
        both.append(0, first, 2);
        both.append(2, strings("c", "a"), 2);

        assertThat(values(both, 4)).containsExactly("a", "b", "c", "a");
        assertThat(first.dictionary().size()).isEqualTo(3);
    }

    @Test
    void recyclingReusesOnlyItsOwnDictionary() {
        Vector owner = strings("a", "b");
        byte[] memory = owner.dictionary().array();
        Vector borrower = new Vector();
        borrower.pick(owner, new int[] {1, 0}, 0, 2);
        assertThat(values(borrower, 2)).containsExactly("b", "a");

        borrower.recycle();
        owner.recycle();

        assertThat(borrower.newDictionary(STRINGS, 2, 2, true).array()).isNotSameAs(memory);
        assertThat(owner.newDictionary(STRINGS, 2, 2, true).array()).isSameAs(memory);
    }
}
