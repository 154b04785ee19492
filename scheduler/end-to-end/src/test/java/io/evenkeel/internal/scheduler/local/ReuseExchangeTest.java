package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.id.StageId;
import io.evenkeel.record.Pair;
import io.evenkeel.stats.LongAccumulator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A loop shuffles the unchanging side of its joins once, unless that could be observed. */
@SuppressWarnings("NullAway") // some edges have no source
final class ReuseExchangeTest {
    private static final int NODES = 500;
    private static final int ROUNDS = 3;

    record Edge(Long source, long target) {}

    private final Set<StageId> stages = ConcurrentHashMap.newKeySet();

    private EngineSession open(String excludedRules) {
        return EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.optimizer.excludedRules", excludedRules)
                .listener(event -> {
                    if (event instanceof EngineEvent.TaskStarted start) {
                        stages.add(start.task().stage());
                    }
                })
                .build();
    }

    private static Dataset<Edge> edges(EngineSession session) {
        return session.range(0, NODES + 1).map(node -> new Edge(node == NODES ? null : node, node + 1));
    }

    private static Dataset<Long> walk(
            EngineSession session, Dataset<Edge> edges, IntFunction<SerializableFunction<Edge, Long>> keyOfRound) {
        Dataset<Long> nodes = session.range(0, 2);
        for (int round = 0; round < ROUNDS; round++) {
            nodes = edges.join(nodes, keyOfRound.apply(round), node -> node, (edge, node) -> edge.target());
        }
        return nodes;
    }

    @ParameterizedTest
    @CsvSource({"'', false, 1", "'', true, 1", "ReuseExchange, true, 3"})
    void theEdgesAreShuffledOnce(String excludedRules, boolean isCached, int shuffles) {
        try (EngineSession session = open(excludedRules)) {
            Dataset<Long> nodes =
                    walk(session, isCached ? edges(session).cache() : edges(session), round -> Edge::source);
            assertThat(nodes.collect()).containsExactlyInAnyOrder(3L, 4L);
            assertThat(stages).hasSize(1 + ROUNDS + shuffles);
        }
    }

    @Test
    void aKeyThatChangesIsShuffledAgain() {
        try (EngineSession session = open("")) {
            assertThat(walk(session, edges(session), round -> edge -> edge.target() - 1 - round)
                            .collect())
                    .containsExactlyInAnyOrder(6L, 7L);
        }
    }

    @Test
    void anImpureFunctionRunsInEachRound() {
        try (EngineSession session = open("")) {
            LongAccumulator calls = session.longAccumulator("calls");
            Dataset<Edge> counted = edges(session).map(edge -> {
                calls.add(1);
                return edge;
            });
            assertThat(walk(session, counted, round -> Edge::source).count()).isEqualTo(2);
            assertThat(calls.value()).isEqualTo(ROUNDS * (NODES + 1L));
        }
    }

    @Test
    void anOuterJoinGetsTheNullKeysThatAnInnerJoinHasDropped() {
        try (EngineSession session = open("")) {
            Dataset<Edge> edges = edges(session);
            SerializableFunction<Edge, Long> source = Edge::source;
            Dataset<Long> nodes = walk(session, edges, round -> source);
            assertThat(nodes.explain()).containsPattern("ReuseExchange\\b");
            assertThat(nodes.count()).isEqualTo(2);
            assertThat(edges.leftOuterJoin(nodes, source, node -> node, (edge, node) -> edge)
                            .count())
                    .isEqualTo(NODES + 1L);
        }
    }

    @Test
    void mutableCachedRowsAreReadAgain() {
        try (EngineSession session = open("")) {
            KeyedDataset<Long, long[]> edges = session.range(0, NODES)
                    .mapToPair(node -> Pair.of(node, new long[] {node + 1}))
                    .cache();
            KeyedDataset<Long, Long> nodes = session.range(0, 2).keyBy(node -> node);
            for (int round = 0; round < ROUNDS; round++) {
                nodes = edges.join(nodes).mapToPair(row -> Pair.of(row.value().left()[0], 0L));
            }
            assertThat(nodes.explain()).doesNotContainPattern("ReuseExchange\\b");
        }
    }
}
