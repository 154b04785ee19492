package io.evenkeel.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ContentHashTest {

    private final CodecRegistry codecs =
            new CodecRegistry(getClass().getClassLoader(), CodecSettings.from(Configuration.empty()));
    private final ContentHash hash = new ContentHash(codecs);

    record Tagged(long id, Set<String> tags) {}

    record Plain(long id, String name, List<Double> scores) {}

    /** Has no codec but the serializer. */
    static final class Node {
        final Object content;
        final List<Node> neighbours = new ArrayList<>();

        Node(Object content) {
            this.content = content;
        }
    }

    static final class Basket extends ArrayList<String> {
        final Object owner;

        Basket(Object owner) {
            this.owner = owner;
        }
    }

    static final class Validated implements Serializable {
        final Set<String> tags;

        Validated(Set<String> tags) {
            this.tags = tags;
        }

        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
        }
    }

    static Stream<Function<Set<String>, Object>> holders() {
        return Stream.of(
                tags -> tags,
                Collections::unmodifiableSet,
                tags -> new Tagged(1, tags),
                tags -> Pair.of(1, List.of(Optional.of(new Object[] {tags, null}))),
                tags -> new ArrayDeque<>(List.of(tags)),
                tags -> Set.of(tags),
                ContentHashTest::lengths,
                tags -> Map.entry(1, tags),
                tags -> lengths(tags).values(),
                tags -> Row.of(Schema.of().with("lengths", ColumnType.ANY), lengths(tags)),
                Node::new,
                Basket::new,
                Validated::new,
                tags -> {
                    Node parent = new Node("parent");
                    Node child = new Node(tags);
                    parent.neighbours.add(child);
                    child.neighbours.add(parent);
                    return parent;
                });
    }

    private static Map<String, Integer> lengths(Set<String> words) {
        Map<String, Integer> lengths = new LinkedHashMap<>();
        words.forEach(word -> lengths.put(word, word.length()));
        return lengths;
    }

    private static Set<String> inOrder(String... elements) {
        return new LinkedHashSet<>(List.of(elements));
    }

    @ParameterizedTest
    @MethodSource("holders")
    void dependsOnTheElementsOfASetButNotOnTheirOrder(Function<Set<String>, Object> holder) {
        assertThat(hash.of(holder.apply(inOrder("a", "bb", "ccc"))))
                .isEqualTo(hash.of(holder.apply(inOrder("ccc", "a", "bb"))))
                .isNotEqualTo(hash.of(holder.apply(inOrder("a", "bb", "dddd"))))
                .isNotEqualTo(hash.of(holder.apply(inOrder("a", "bb"))));
    }

    @Test
    void distinguishesTheOrderOfAListAndThePairsOfAMap() {
        assertThat(hash.of(List.of(Set.of(1), Set.of(2)))).isNotEqualTo(hash.of(List.of(Set.of(2), Set.of(1))));
        assertThat(hash.of(Map.of(1, "a", 2, "b"))).isNotEqualTo(hash.of(Map.of(1, "b", 2, "a")));
    }

    @Test
    void ignoresWhetherEqualValuesAreOneObject() {
        String copy = String.valueOf(new char[] {'a'});
        assertThat(hash.of(new Node(List.of("a", "a")))).isEqualTo(hash.of(new Node(List.of("a", copy))));
    }

    @Test
    void isTheHashOfTheEncodingIfThatSuffices() {
        Object row = Pair.of(1L, new Plain(2, "name", List.of(0.5)));
        assertThat(hash.of(row)).isEqualTo(hashOfEncoding(row));
    }

    @Test
    void isTheHashOfTheEncodingForAGraphWithTooManyPaths() {
        List<Node> nodes = IntStream.range(0, 30).mapToObj(Node::new).toList();
        nodes.forEach(node -> node.neighbours.addAll(nodes));
        assertThat(hash.of(nodes.get(0))).isEqualTo(hashOfEncoding(nodes.get(0)));
    }

    @Test
    void coversASetOfManyRecords() {
        List<Pair<Integer, Integer>> pairs = new ArrayList<>(
                IntStream.range(0, 70_000).mapToObj(i -> Pair.of(i, 0)).toList());
        long forward = hash.of(new LinkedHashSet<>(pairs));
        Collections.reverse(pairs);
        assertThat(hash.of(new LinkedHashSet<>(pairs))).isEqualTo(forward);
    }

    private long hashOfEncoding(Object row) {
        ByteWriter out = new ByteWriter(0);
        codecs.tagged().write(row, out);
        return StructuralHash.hashBytes(out.array(), 0, out.position());
    }
}
