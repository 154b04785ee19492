package io.evenkeel.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sizes of rows that reference shared or cyclic structures. */
class ObjectGraphsTest {

    private record Node(@Nullable Node parent, List<Node> children) {}

    private final ObjectSizes sizes = new ObjectSizes();

    @ParameterizedTest
    @ValueSource(ints = {10, 1_000})
    void estimatesACollectionThatChangesDuringTheTraversal(int count) {
        List<Long> numbers = new ArrayList<>(LongStream.range(0, count).boxed().toList());
        long unchanged = sizes.of(numbers);
        Collection<Long> changing = Collections.unmodifiableCollection(new AbstractCollection<Long>() {
            @Override
            public Iterator<Long> iterator() {
                Iterator<Long> elements = numbers.iterator();
                numbers.add(0L);
                return elements;
            }

            @Override
            public int size() {
                return numbers.size();
            }
        });
        assertThat(sizes.of(changing)).isBetween(4L * count, unchanged);
    }

    @Test
    void measuresTheRestOfARowWithAStaleView() {
        List<Long> numbers = new ArrayList<>(List.of(1L, 2L));
        Object[] row = {numbers.subList(0, 1), new byte[10_000]};
        numbers.clear();
        assertThat(sizes.of(row)).isBetween(10_000L, 10_200L);
    }

    @Test
    void samplesChildrenThatReferenceTheirParent() {
        Node parent = new Node(null, new ArrayList<>());
        for (int i = 0; i < 10_000; i++) {
            parent.children().add(new Node(parent, new ArrayList<>()));
        }
        long children = 10_000 * (4 + sizes.of(new Node(null, new ArrayList<>())));
        assertThat(sizes.of(parent)).isBetween(children, children + 100);
    }

    @Test
    void countsEachNodeOfADenseGraphOnce() {
        List<Node> ring = Stream.generate(() -> new Node(null, new ArrayList<>()))
                .limit(2_000)
                .toList();
        long unlinked = sizes.of(ring.get(0));
        for (int i = 0; i < ring.size(); i++) {
            for (int distance = 1; distance <= 500; distance++) {
                ring.get(i).children().add(ring.get((i + distance) % ring.size()));
            }
        }
        assertThat(sizes.of(ring.get(0))).isEqualTo(ring.size() * (unlinked + 4 * 500));
    }
}
