package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shuffles of beans, rows and mapped records carry the long text only if it is read. */
class PrunedValuesTest {
    private static final int ROWS = 4_000;
    private static final long SUM = ROWS * (ROWS - 1L) / 2;

    @TempDir
    Path directory;

    record Line(int id, String text, long number) {}

    record Wrapped(Line line, int group) {}

    public static class Bean {
        private int id;
        private String text = "";
        private long number;

        public int getId() {
            return id;
        }

        public void setId(int id) {
            this.id = id;
        }

        public String getText() {
            return text;
        }

        public void setText(String text) {
            this.text = text;
        }

        public long getNumber() {
            return number;
        }

        public void setNumber(long number) {
            this.number = number;
        }

        long weight() {
            return getNumber();
        }
    }

    public static class Overriding extends Bean {
        @Override
        long weight() {
            return Long.parseLong(getText());
        }
    }

    private String file() throws IOException {
        List<String> lines = new ArrayList<>(List.of("id,text,number"));
        IntStream.range(0, ROWS).forEach(i -> lines.add(i + "," + "0".repeat(100) + i + "," + i));
        return Files.write(directory.resolve("lines.csv"), lines).toString();
    }

    private TestCluster cluster() {
        return TestCluster.of(1, 1, directory, "evenkeel.optimizer.poisonPrunedColumns", "true");
    }

    /** Checks the sum of a number over the groups, and returns whether the text was shuffled. */
    private static <V> boolean shufflesText(
            TestCluster cluster,
            KeyedDataset<Integer, Iterable<V>> groups,
            SerializableFunction<? super V, Long> number) {
        cluster.forgetEvents();
        Dataset<Long> sums = groups.map(group -> {
            long sum = 0;
            for (V value : group.value()) {
                sum += number.apply(value);
            }
            return sum;
        });
        assertThat(sums.reduce(Long::sum)).contains(SUM);
        return cluster.events(EngineEvent.TaskEnded.class)
                        .mapToLong(task -> task.metrics().shuffleBytesWritten())
                        .sum()
                > ROWS * 50L;
    }

    @Test
    void beans() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Bean> beans = cluster.session().csv(file()).records(Bean.class);
            var groups = beans.groupBy(Bean::getId);

            assertThat(shufflesText(cluster, groups, Bean::weight)).isFalse();
            assertThat(shufflesText(cluster, groups, bean -> Long.parseLong(bean.getText())))
                    .isTrue();
            assertThat(shufflesText(
                            cluster,
                            beans.mapToPair(bean -> Pair.of(bean.getId(), bean)).groupByKey(),
                            bean -> bean.number))
                    .isFalse();

            assertThat(shufflesText(cluster, beans.groupBy(bean -> (int) (System.nanoTime() % 9)), Bean::weight))
                    .isTrue();

            var sums =
                    beans.keyBy(Bean::getId).aggregateByKey(() -> 0L, (sum, bean) -> sum + bean.getNumber(), Long::sum);
            assertThat(sums.explain()).contains("reads id, number\n");
            assertThat(sums.values().reduce(Long::sum)).contains(SUM);
        }
    }

    @Test
    void aColumnThatOnlyTheKeyOrAFilterReads() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Line> lines = cluster.session().csv(file()).records(Line.class);
            var byText =
                    lines.mapToPair(line -> Pair.of(line.text().length(), line)).groupByKey();
            var filtered = lines.map(line -> new Wrapped(line, line.id() % 7))
                    .filter(row -> row.line().text().startsWith("0"))
                    .mapToPair(row -> Pair.of(row.group(), row.line()))
                    .groupByKey();

            assertThat(shufflesText(cluster, byText, (Line line) -> Math.max(line.number(), line.id())))
                    .isFalse();
            assertThat(shufflesText(cluster, filtered, (Line line) -> line.number()))
                    .isFalse();
            assertThat(shufflesText(cluster, byText, (Line line) -> Long.parseLong(line.text())))
                    .isTrue();
        }
    }

    @Test
    void aSubclassMayReadOtherFields() throws IOException {
        try (TestCluster cluster = cluster()) {
            var groups = cluster.session().csv(file()).records(Overriding.class).groupBy(Bean::getId);

            assertThat(shufflesText(cluster, groups, (Bean bean) -> bean.weight()))
                    .isTrue();
        }
    }

    @Test
    void resultsOfPureFunctions() throws IOException {
        try (TestCluster cluster = cluster()) {
            Dataset<Line> lines = cluster.session().csv(file()).records(Line.class);
            var wrapped = lines.map(line -> new Wrapped(line, line.id() % 9)).groupBy(Wrapped::group);
            var filtered = lines.keyBy(Line::id).filter(pair -> pair.key() >= 0).groupByKey();
            var paired = lines.keyBy(Line::id)
                    .mapValues(line -> Pair.of(line.text(), line.number() + 1))
                    .groupByKey();
            var impure = lines.map(line -> new Wrapped(line, (int) (System.nanoTime() % 9)))
                    .groupBy(Wrapped::group);

            assertThat(shufflesText(cluster, wrapped, value -> value.line().number()))
                    .isFalse();
            assertThat(shufflesText(
                            cluster,
                            wrapped,
                            value -> Long.parseLong(value.line().text())))
                    .isTrue();
            assertThat(filtered.flatMapValues(group -> group)
                            .map(pair -> pair.value().number())
                            .explain())
                    .contains("reads id, number\n");
            assertThat(shufflesText(cluster, filtered, Line::number)).isFalse();
            assertThat(shufflesText(cluster, paired, value -> value.right() - 1))
                    .isFalse();
            assertThat(shufflesText(cluster, impure, value -> value.line().number()))
                    .isTrue();
        }
    }

    @Test
    void rows() throws IOException {
        try (TestCluster cluster = cluster()) {
            var groups = cluster.session().csv(file()).records().groupBy(row -> row.getInt("id"));

            assertThat(shufflesText(cluster, groups, row -> row.getLong("number")))
                    .isFalse();
            assertThat(shufflesText(cluster, groups, row -> Long.parseLong(row.getString("text"))))
                    .isTrue();
        }
    }
}
