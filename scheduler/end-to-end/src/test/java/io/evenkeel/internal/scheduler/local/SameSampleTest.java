package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.WindowFunctions;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.internal.exec.operator.RangeSource;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.format.file.FileSource;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.AsyncCalls;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import io.evenkeel.stats.LongAccumulator;
import io.evenkeel.testing.MemoryDirectory;
import io.evenkeel.testing.Scale;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A seed gives the same rows however many tasks run at a time, and with them how many partitions there are. */
@Tag("large")
class SameSampleTest {

    private static final int ROWS = 3000;
    private static final long SEED = 42;

    @TempDir(factory = MemoryDirectory.class)
    private Path directory;

    /** Where rows come from that are drawn. */
    enum Origin {
        RANGE(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS);
            }
        },
        COLLECTION(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.of(LongStream.range(0, ROWS).boxed().toList());
            }
        },
        WORKED_ON_ROW_BY_ROW(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS)
                        .filter(row -> row % 3 > 0)
                        .flatMap(row -> List.of(row, -row))
                        .map(row -> row + 1);
            }
        },
        NUMBERED(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS).zipWithIndex();
            }
        },
        UNION(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS)
                        .union(session.range(0, ROWS / 2).map(row -> -row))
                        .union(session.textFile(lines(files, "lines.txt")).map(Long::valueOf));
            }
        },
        TEXT(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.textFile(lines(files, "lines.txt") + "," + lines(files, "more.txt"));
            }
        },
        PACKED_TEXT(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.textFile(
                        packed(files, "lines.gz", GZIPOutputStream::new) + "," + lines(files, "more.txt"));
            }
        },
        PACKED_TEXT_THAT_IS_CUT(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.textFile(packed(files, "lines.lz4", LZ4FrameOutputStream::new));
            }
        },
        JSON(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.json(written(files, "rows.jsonl", "{\"n\":%d}")).maps();
            }
        },
        CSV(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.csv(written(files, "rows.csv", "%d,\"a\nb\""))
                        .withoutHeader()
                        .rows();
            }
        },
        FILES_THAT_TELL_NOTHING(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.read(new Numbers(session.defaultPartitions())).map(row -> -row);
            }
        },
        SORTED(2) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS).sortBy(row -> row * 7919 % ROWS);
            }
        },
        KEPT(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS).filter(row -> row % 7 > 0).cache();
            }
        },
        MADE_OF_PARTITIONS(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS).<Long>mapPartitions(rows -> {
                    List<Long> all = new ArrayList<>();
                    rows.forEachRemaining(all::add);
                    return all.iterator();
                });
            }
        },
        ANSWERED_LATER(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS)
                        .mapAsync(row -> CompletableFuture.completedFuture(row + 1), AsyncCalls.ordered(8));
            }
        },
        COALESCED(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                Dataset<Long> rows = session.range(0, ROWS);
                return rows.coalesce(Math.max(2, rows.numPartitions() / 2));
            }
        },
        COALESCED_AND_WORKED_ON(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.textFile(lines(files, "lines.txt"))
                        .map(Long::valueOf)
                        .filter(row -> row % 3 > 0)
                        .coalesce(3)
                        .flatMap(row -> List.of(row, -row))
                        .coalesce(2);
            }
        },
        JOINED(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                KeyedDataset<Long, Long> few = session.range(0, ROWS / 5).keyBy(row -> row % 50);
                return session.range(0, 2 * ROWS / 10)
                        .keyBy(row -> row % 150)
                        .mapValues(row -> row % 7)
                        .leftOuterJoin(few);
            }
        },
        JOINED_WITH_SETS(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return joined(session).map(Tagged::inAnyOrder);
            }
        },
        GROUPS_OF_A_JOIN(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return joined(session).groupBy(row -> row % 7).flatMap(Pair::value);
            }
        },
        DEALT_OUT(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS).map(row -> row / 4).rebalance().map(row -> row + 1);
            }
        },
        KEPT_BEHIND_A_JOIN(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                KeyedDataset<Long, Long> rows = session.range(0, ROWS).keyBy(row -> row % 1000);
                return rows.join(rows.mapValues(row -> -row)).values().cache();
            }
        },
        CHECKPOINT(1) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                return session.range(0, ROWS)
                        .checkpoint(
                                files.resolve("checkpoint" + UUID.randomUUID()).toString());
            }
        },
        DIFFERENT_KEYS(0) {
            @Override
            Dataset<?> of(EngineSession session, Path files) {
                KeyedDataset<Long, Long> sums =
                        session.range(0, 4 * ROWS).keyBy(row -> row % ROWS).reduceByKey(Long::sum);
                return sums.mapValues(sum -> sum + 1)
                        .union(session.range(0, ROWS).distinct().map(row -> new Pair<>(row, row)));
            }
        };

        /** How many jobs run besides the one that gives the rows. */
        private final int jobs;

        Origin(int jobs) {
            this.jobs = jobs;
        }

        abstract Dataset<?> of(EngineSession session, Path files);

        private static String lines(Path files, String name) {
            return written(files, name, "%d");
        }

        private static String written(Path files, String name, String line) {
            Path file = files.resolve(name);
            try {
                if (!Files.exists(file)) {
                    Files.write(
                            file,
                            IntStream.range(0, ROWS)
                                    .mapToObj(row -> String.format(line, row))
                                    .toList());
                }
                return file.toString();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Writes ten parts that can be unpacked each by itself, if the format has such. */
        private static String packed(Path files, String name, Packing packing) {
            Path file = files.resolve(name);
            try (OutputStream out = Files.newOutputStream(file)) {
                for (int part = 0; part < 10; part++) {
                    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                    try (OutputStream packed = packing.over(bytes)) {
                        for (int row = part * ROWS / 10; row < (part + 1) * ROWS / 10; row++) {
                            packed.write((row * 7919L + "\n").getBytes(StandardCharsets.UTF_8));
                        }
                    }
                    bytes.writeTo(out);
                }
                return file.toString();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A format that says nothing of how many rows its partitions have. */
    private record Numbers(int partitions) implements FileSource<Long> {

        @Override
        public long[] boundaries() {
            return new long[] {partitions};
        }

        private RangeSource rows() {
            return new RangeSource(0, ROWS, partitions);
        }

        @Override
        public String describe() {
            return "numbers";
        }

        @Override
        public List<StoredFile> files() {
            return List.of();
        }

        @Override
        public Serializable split(int partition) {
            return rows().split(partition);
        }

        @Override
        public Records<Long> open(Serializable split, TaskContext context) {
            return rows().open(split, context);
        }
    }

    /** The order of its set differs each time, as that of {@code Set.of} does between JVMs. */
    record Tagged(long id, Set<String> tags) {
        static Tagged inAnyOrder(long id) {
            List<String> tags = new ArrayList<>(List.of("a", "b", "c", "d"));
            Collections.shuffle(tags);
            return new Tagged(id, new LinkedHashSet<>(tags));
        }

        @Override
        public String toString() {
            return Long.toString(id);
        }
    }

    private static Dataset<Long> joined(EngineSession session) {
        return session.range(0, ROWS)
                .keyBy(row -> row % 50)
                .join(session.range(0, 50).keyBy(row -> row))
                .map(row -> row.value().left());
    }

    @Test
    void peersAreNumberedAlikeWhateverTheOrderOfTheirSets() {
        assertThat(numberedPeers(1)).hasSize(ROWS).isEqualTo(numberedPeers(3));
    }

    private List<String> numberedPeers(int slots) {
        try (TestCluster cluster = TestCluster.of(1, slots, directory)) {
            return texts(joined(cluster.session())
                    .map(Tagged::inAnyOrder)
                    .window(row -> row.id() % 5, Ordering.ascending(row -> row.id() % 2))
                    .select(WindowFunctions.rowNumber(), (row, number) -> row + ": " + number)
                    .collect());
        }
    }

    private interface Packing {
        OutputStream over(OutputStream bytes) throws IOException;
    }

    private record Drawn(List<List<String>> rows, int jobs) {}

    private Drawn drawn(Origin origin, int slots) {
        AtomicInteger jobs = new AtomicInteger();
        try (TestCluster cluster = TestCluster.of(1, slots, directory, "evenkeel.text.minSplitSize", "1k")) {
            Dataset<?> rows = origin.of(cluster.session(), directory);
            cluster.session().addListener(event -> {
                if (event instanceof EngineEvent.JobStarted) {
                    jobs.incrementAndGet();
                }
            });
            List<List<String>> drawn = new ArrayList<>();
            drawn.add(texts(rows.sample(false, 0.2, SEED).collect()));
            int needed = jobs.get();
            List<Supplier<List<?>>> others = List.of(
                    () -> rows.sample(true, 1.5, SEED).collect(),
                    () -> rows.randomSplit(new double[] {1, 2}, SEED).get(1).collect(),
                    () -> rows.keyBy(row -> row.hashCode() % 2)
                            .sampleByKey(key -> 0.3 + 0.2 * key * key, SEED)
                            .collect(),
                    () -> rows.keyBy(row -> row.hashCode() % 10)
                            .sampleByKeyExact(key -> 0.3, SEED)
                            .collect(),
                    () -> rows.sample(false, 0.5, SEED).sample(false, 0.5, SEED).collect(),
                    () -> List.of(rows.takeSample(false, 20, SEED).toString()),
                    () -> List.of(rows.takeSample(true, 20, SEED).toString()));
            for (Supplier<List<?>> sample : Scale.share(others, 4, origin)) {
                drawn.add(texts(sample.get()));
            }
            return new Drawn(drawn, needed);
        }
    }

    private static List<String> texts(List<?> rows) {
        return rows.stream().map(String::valueOf).sorted().collect(Collectors.toList());
    }

    @ParameterizedTest
    @EnumSource(Origin.class)
    @Tag("scaled")
    void isDrawnByEachNumberOfSlots(Origin origin) {
        Drawn one = drawn(origin, 1);
        assertThat(one.rows().get(0)).hasSizeBetween(300, 2500);
        assertThat(one.jobs()).as("jobs").isLessThanOrEqualTo(1 + origin.jobs);
        for (int slots : Scale.of(List.of(3), List.of(2, 3))) {
            Drawn more = drawn(origin, slots);
            for (int i = 0; i < one.rows().size(); i++) {
                assertThat(more.rows().get(i))
                        .as("sample %d with %d slots", i, slots)
                        .isEqualTo(one.rows().get(i));
            }
        }
    }

    /** Functions that make the rows, each run once for each row by the action that draws, whatever that needs to know. */
    enum Made {
        KEPT {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.cache();
            }
        },
        SORTED {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.sortBy(row -> -row);
            }
        },
        OF_PARTITIONS {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.<Long>mapPartitions(rows -> rows).map(row -> row + 1);
            }
        },
        ANSWERED_LATER {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.mapAsync(CompletableFuture::completedFuture, AsyncCalls.ordered(8));
            }
        },
        COALESCED {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.coalesce(2);
            }
        },
        ZIPPED {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.zip(session.range(0, ROWS)).keys();
            }
        },
        JOINED {
            @Override
            Dataset<Long> of(EngineSession session, Dataset<Long> counted) {
                return counted.keyBy(row -> row)
                        .join(session.range(0, ROWS).keyBy(row -> row))
                        .keys();
            }
        };

        abstract Dataset<Long> of(EngineSession session, Dataset<Long> counted);
    }

    @ParameterizedTest
    @EnumSource(Made.class)
    void noFunctionRunsTwiceForIt(Made made) {
        try (TestCluster cluster = TestCluster.of(1, 2, directory)) {
            LongAccumulator calls = cluster.session().longAccumulator("calls");
            Dataset<Long> rows =
                    made.of(cluster.session(), cluster.session().range(0, ROWS).map(row -> {
                        calls.add(1);
                        return row;
                    }));
            if (made == Made.SORTED) {
                assertThat(rows.count())
                        .as("a job that samples the keys, and shuffles")
                        .isEqualTo(ROWS);
            }
            long before = made == Made.SORTED ? calls.value() - ROWS : 0;
            assertThat(rows.sample(false, 0.5, SEED).count()).isBetween(ROWS * 2L / 5, ROWS * 3L / 5);
            assertThat(calls.value()).isEqualTo(before + ROWS);
        }
    }
}
