package io.evenkeel.internal.scheduler.skew;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.Skew;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.scheduler.local.TestCluster;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory that a build side counts with, and the sizes of files from which it is broadcast. */
class BroadcastSizeTest {
    private static final int ROWS = 45_000;

    record Fact(long id, long first, long second, long third) {}

    record Labels(long id, String country, String segment) {}

    record Sparse(
            long id,
            @Nullable Long a,
            @Nullable Long b,
            @Nullable Long c,
            @Nullable Long d,
            @Nullable Long e) {}

    @TempDir
    Path directory;

    private TestCluster cluster() {
        return TestCluster.of(1, 1, directory, "evenkeel.join.broadcast.minOtherFiles", "10k");
    }

    private <T> Dataset<T> csv(TestCluster cluster, Class<T> type, String header, int rows, IntFunction<String> line)
            throws IOException {
        List<String> lines = Stream.concat(
                        Stream.of(header), IntStream.range(0, rows).mapToObj(line))
                .toList();
        Path file = Files.write(Files.createTempFile(directory, "rows", ".csv"), lines);
        return cluster.session().csv(file.toString()).records(type);
    }

    private Dataset<Fact> facts(TestCluster cluster, int rows) throws IOException {
        return csv(cluster, Fact.class, "id,first,second,third", rows, id -> id + ",1000000000,1000000000,1000000000");
    }

    /** Joins with a hint, checks the rows, and returns whether the side was broadcast. */
    private <T> boolean fits(TestCluster cluster, Dataset<T> side, SerializableFunction<T, Long> id)
            throws IOException {
        var joined = facts(cluster, 1_000)
                .keyBy(Fact::id)
                .withSkew(Skew.broadcast(Side.RIGHT, ByteSize.ofMib(6)))
                .join(side.keyBy(id))
                .map(row -> row.value().right());
        assertThat(Set.copyOf(joined.collect())).isEqualTo(Set.copyOf(side.take(1_000)));
        return joined.explain().contains("right side broadcast");
    }

    @Test
    void repeatedStringsCountWithTheirColumns() throws IOException {
        try (TestCluster cluster = cluster()) {
            String header = "id,country,segment";

            assertThat(fits(
                            cluster,
                            csv(cluster, Labels.class, header, ROWS, id -> id + ",c" + id % 9 + ",s" + id % 4),
                            Labels::id))
                    .isTrue();
            assertThat(fits(
                            cluster,
                            csv(cluster, Labels.class, header, ROWS, id -> id + ",c" + id + ",s" + id % 4),
                            Labels::id))
                    .isFalse();
        }
    }

    @Test
    void columnsThatAreNullInMostBatchesAreNotFree() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Sparse> sparse =
                    csv(cluster, Sparse.class, "id,a,b,c,d,e", 80_000, id -> id + (id < 5 ? ",1,1,1,1,1" : ",,,,,"));

            assertThat(fits(cluster, sparse, Sparse::id)).isFalse();
        }
    }

    record Wide(long id, int a, int b, int c, int d, int e, int f, int g, int h, int i, int j, int k, int l) {
        static Wide of(long id, int n) {
            return new Wide(id, n, n, n, n, n, n, n, n, n, n, n, n);
        }
    }

    @Test
    void copiesOfAColumnCountOnceAnyPartitionFillsThem() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Fact> facts = facts(cluster, 60_000);
            Dataset<Wide> zeros = facts.map(fact -> Wide.of(fact.id(), 0));
            Dataset<Wide> other = cluster.session().of(List.of(Wide.of(-1, 7)));

            assertThat(fits(cluster, facts.map(fact -> new Pair<>(fact.id(), fact.first())), Pair::key))
                    .isTrue();
            assertThat(fits(cluster, facts.map(fact -> Wide.of(fact.id(), (int) fact.first())), Wide::id))
                    .isFalse();
            assertThat(fits(cluster, zeros.union(other), Wide::id)).isFalse();
        }
    }

    @Test
    void aScanIsBroadcastFromAThirdOfTheOtherSide() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Fact> large = facts(cluster, 8_000);
            for (int rows : List.of(2_000, 4_000)) {
                var joined = large.join(facts(cluster, rows), Fact::id, Fact::id, Pair::of);

                assertThat(joined.collect())
                        .hasSize(rows)
                        .allMatch(pair -> pair.key().equals(pair.value()));
                assertThat(joined.explain().contains("side broadcast")).isEqualTo(rows == 2_000);
            }
        }
    }
}
