package io.evenkeel.internal.exec.aggregate;

import static io.evenkeel.internal.spill.TestBatches.CODECS;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.internal.memory.SpareArrays;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StateSizesTest {
    private static final int GROUPS = 20_000;
    private static final int LARGE = 1_000;

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "3, 1", "4, 3", "16, 5"})
    void largeStatesAreFoundAtAnyPeriod(int period, int phase) throws Exception {
        GroupedAccumulator<Object, Object> states =
                new GroupedObjects<>(new ObjectCombiner<Object, Object>(value -> value, (a, b) -> a, (a, b) -> a));
        states.resize(GROUPS, SpareArrays.NONE);
        StateSizes sizes = new StateSizes(states, CODECS);
        for (int group = 0; group < GROUPS; group++) {
            states.create(group, group % period == phase ? "x".repeat(LARGE) : "");
            sizes.update(group, 0);
        }

        long encoded = (long) LARGE * GROUPS / period;
        assertThat(sizes.bytes(GROUPS)).isBetween(2 * encoded, 6 * encoded);
    }

    @Test
    void aCollectionIsExpectedToGrowFromItsFirstValue() throws Exception {
        for (Object state : List.of(new HashSet<>(List.of(1)), new long[] {1})) {
            GroupedAccumulator<Object, Object> states = new GroupedObjects<>(AggregationScene.COLLECTING);
            states.resize(1, SpareArrays.NONE);
            states.put(0, state);
            StateSizes sizes = new StateSizes(states, CODECS);
            sizes.update(0, 0);
            assertThat(sizes.areGrowing()).isEqualTo(state instanceof HashSet);
        }
    }
}
