package io.evenkeel.internal.skew.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.codec.StructuralHash;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Where the parts of a key go. */
final class PlacesTest {

    private static int reducer(@Nullable Object key, int part, int reducers) {
        return StructuralHash.reducer(StructuralHash.hash(new SaltedKey(key, part)), reducers);
    }

    @Test
    void partsGoToTheReducersThatTheyAreMeantFor() {
        for (int reducers : new int[] {1, 2, 7, 64, 1000}) {
            List<Integer> shuffled =
                    new ArrayList<>(IntStream.range(0, reducers).boxed().toList());
            Collections.shuffle(shuffled, new Random(reducers));
            List<Integer> wanted = shuffled.subList(0, Math.min(reducers, 100));
            Grid grid = new Grid(wanted.size(), 1).to(wanted);
            Places places = new Places(reducers);
            for (Object key : List.of("hot", 17L, List.of("a", 2))) {
                long hash = StructuralHash.hash(key);
                for (int cell = 0; cell < wanted.size(); cell++) {
                    int part = places.part(key, hash, grid, cell);
                    assertThat(reducer(key, part, reducers)).isEqualTo(wanted.get(cell));
                    assertThat(new Places(reducers).part(key, hash, grid, cell)).isEqualTo(part);
                }
            }
        }
    }

    @Test
    void nullKeysGoToEveryReducerAndMeetNoneOfTheOtherSide() {
        Places left = new Places(50);
        Places right = new Places(50);
        Set<Integer> parts = new HashSet<>();
        for (int reducer = 0; reducer < 50; reducer++) {
            assertThat(reducer(null, left.partOfNulls(reducer, Side.LEFT), 50)).isEqualTo(reducer);
            assertThat(reducer(null, right.partOfNulls(reducer, Side.RIGHT), 50))
                    .isEqualTo(reducer);
            parts.add(left.partOfNulls(reducer, Side.LEFT));
            parts.add(right.partOfNulls(reducer, Side.RIGHT));
        }
        assertThat(parts).hasSize(100);
    }
}
