package io.evenkeel.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.internal.record.Detachable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of skewed partitions, of numbers and of strings, with much and with little memory, against a hash map. */
final class GroupByKeyTest {

    private static final long LITTLE = 64 << 10;
    private static final long PLENTY = 8 << 20;

    @TempDir(factory = MemoryDirectory.class)
    Path temp;

    @Test
    void groupsAsAHashMapDoes() {
        long[] spills = new long[1];
        Seeds.each("GroupByKeyTest", 20, seed -> {
            Random random = new Random(seed);
            boolean areWords = random.nextBoolean();
            int hot = random.nextInt(90);
            int others = 1 + random.nextInt(5000);
            List<Pair<Integer, Object>> rows = new ArrayList<>();
            Map<Object, List<Object>> expected = new HashMap<>();
            for (int i = random.nextInt(40_000); i > 0; i--) {
                int key = random.nextInt(100) < hot ? 7 : random.nextInt(others);
                Object value = areWords ? (Object) (long) i : "value " + i;
                rows.add(new Pair<>(key, value));
                expected.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
            }
            int cut = random.nextInt(rows.size() + 1);
            Map<Object, List<Object>> actual = new HashMap<>();
            try (ReduceScene scene = new ReduceScene(temp, random.nextBoolean() ? LITTLE : PLENTY)) {
                scene.shuffle(rows.subList(0, cut), rows.subList(cut, rows.size()));
                try (Records<Object> groups = scene.open(new ReduceOperator.Group())) {
                    groups.forEachRemaining(row -> {
                        Pair<?, ?> group = (Pair<?, ?>) row;
                        assertThat(actual.put(group.key(), new ArrayList<>((List<?>)
                                        ((Detachable) group.value()).detached())))
                                .isNull();
                        return true;
                    });
                }
                spills[0] += scene.spills();
                scene.assertReleased();
            }
            assertThat(actual).isEqualTo(expected);
        });
        assertThat(Seeds.isReplay() || spills[0] > 20).isTrue();
    }

    @Test
    void theValuesOfAKeyAreInvalidOnceTheNextKeyIsRead() throws Exception {
        for (long memory : new long[] {LITTLE, PLENTY}) {
            try (ReduceScene scene = new ReduceScene(temp, memory)) {
                scene.shuffle(IntStream.range(0, 5000)
                        .mapToObj(row -> new Pair<>(row % 9, row))
                        .toList());
                try (Records<Object> groups = scene.open(new ReduceOperator.Group())) {
                    List<Iterable<?>> values = new ArrayList<>();
                    groups.tryAdvance(row -> values.add((Iterable<?>) ((Pair<?, ?>) row).value()));
                    Iterator<?> stale = values.get(0).iterator();
                    groups.tryAdvance(row -> values.add((Iterable<?>) ((Pair<?, ?>) row).value()));

                    assertThatThrownBy(values.get(0)::iterator).isInstanceOf(IllegalStateException.class);
                    assertThatThrownBy(stale::next)
                            .isInstanceOf(IllegalStateException.class)
                            .hasMessageContaining("copy those that are needed longer");
                    assertThat(values.get(1)).hasSizeBetween(555, 556);
                }
                assertThat(scene.spills() > 0).isEqualTo(memory == LITTLE);
                scene.assertReleased();
            }
        }
    }
}
