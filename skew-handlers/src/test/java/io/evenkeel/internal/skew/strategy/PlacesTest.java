package io.evenkeel.internal.skew.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.project.HeldSide;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Where the parts of a key go, and lookups of a broadcast side. */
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

    private static List<Object> values(HashedRows rows, @Nullable Object key) {
        List<Object> values = new ArrayList<>();
        for (int at = rows.find(key); at != HeldSide.NONE; at = rows.next(at)) {
            values.add(rows.values().values().apply(at));
        }
        return values;
    }

    @Test
    void numbersAreFoundByTheirHashes() {
        HashedRows rows = HashedRows.of(List.of(1, 2, 1), List.of("a", "b", "c"));
        assertThat(values(rows, 1)).containsExactly("a", "c");
        assertThat(values(rows, 3)).isEmpty();
        assertThat(values(rows, 1L)).as("another class").isEmpty();
    }

    @Test
    void aBroadcastSideIsFoundByContentWithItsDuplicates() {
        List<Object> keys = Arrays.asList("a", null, "b", "a", new int[] {1, 2}, -0.0);
        HashedRows rows = HashedRows.of(keys, List.of(1, 2, 3, 4, 5, 6));
        assertThat(values(rows, "a")).containsExactly(1, 4);
        assertThat(values(rows, null)).containsExactly(2);
        assertThat(values(rows, new int[] {1, 2})).containsExactly(5);
        assertThat(values(rows, 0.0)).containsExactly(6);
        assertThat(values(rows, "c")).isEmpty();
        assertThat(rows.contains("b")).isTrue();
        assertThat(rows.contains(1)).isFalse();
        assertThat(HashedRows.of(List.of(), List.of()).contains("a")).isFalse();
    }
}
