package io.evenkeel.internal.scheduler.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The number of partitions of a shuffle that follows a union. */
class DefaultPartitionsTest {
    private final EngineSession session =
            EngineSession.builder().master("local[2]").build();

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void aLoopThatAddsRowsKeepsItsPartitions() {
        Dataset<Long> reached = session.range(0, 1).distinct();
        for (int round = 0; round < 40; round++) {
            reached = reached.union(reached.map(node -> node + 1).distinct()).distinct();
            assertThat(reached.numPartitions()).isEqualTo(4);
        }
        assertThat(reached.count()).isEqualTo(41);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLoopWithoutAFurtherShuffleKeepsItsPartitions(boolean checkpoints) {
        Dataset<Long> reached = session.range(0, 1).distinct();
        for (int round = 0; round < 12; round++) {
            reached = reached.union(reached.map(node -> node + 1)).distinct();
            reached = checkpoints ? reached.localCheckpoint() : reached;
            assertThat(reached.numPartitions()).isEqualTo(4);
        }
        assertThat(reached.count()).isEqualTo(13);
    }

    @Test
    void aSmallDerivedInputDoesNotLowerThePartitions() {
        Dataset<Long> large = session.range(0, 100).distinct().withPartitions(200);
        assertThat(large.union(large.limit(1)).distinct().numPartitions()).isEqualTo(200);
    }

    @Test
    void independentInputsAreAdded() {
        Dataset<Long> some = session.range(0, 100).distinct();
        Dataset<Long> others = session.range(50, 150).distinct();
        assertThat(some.union(others).distinct().numPartitions()).isEqualTo(8);
    }
}
