package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.record.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reducers combine records whose components have other classes, or only nulls, in each map task. */
@SuppressWarnings("NullAway") // pairs may hold nulls
class WidenedRecordsTest {

    private static final int ROWS = 40;

    @TempDir
    private Path directory;

    record Node(@Nullable Object label, @Nullable Node parent, long id) {}

    /** Each of the four tasks has ten rows. */
    private static @Nullable Object label(long row) {
        return switch ((int) row / 10) {
            case 0 -> "s" + row;
            case 1 -> row;
            case 2 -> null;
            default -> row % 3 == 0 ? null : "t";
        };
    }

    private static Node node(long row) {
        return new Node(label(row), row % 2 == 0 ? null : new Node("parent", null, -row), row);
    }

    private static Pair<Long, Object> nested(long row) {
        return new Pair<>(row, row == 35 ? null : new Pair<>(node(row), new Pair<>(label(row + 10), row)));
    }

    @Test
    void recursiveRecordsAndNestedPairsSurviveAShuffle() {
        try (TestCluster cluster = TestCluster.of(1, 2, directory, "evenkeel.default.parallelism", "4")) {
            Dataset<Long> rows = cluster.session().range(0, ROWS);
            List<Node> nodes =
                    LongStream.range(0, ROWS).mapToObj(WidenedRecordsTest::node).toList();
            assertThat(rows.map(WidenedRecordsTest::node).sortBy(Node::id).collect())
                    .isEqualTo(nodes);
            assertThat(rows.map(WidenedRecordsTest::node).distinct().collect())
                    .containsExactlyInAnyOrderElementsOf(nodes);
            assertThat(rows.map(WidenedRecordsTest::nested).distinct().collect())
                    .containsExactlyInAnyOrderElementsOf(LongStream.range(0, ROWS)
                            .mapToObj(WidenedRecordsTest::nested)
                            .toList());
        }
    }
}
