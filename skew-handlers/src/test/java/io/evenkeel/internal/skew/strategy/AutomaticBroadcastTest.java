package io.evenkeel.internal.skew.strategy;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** All sizes are in megabytes. */
final class AutomaticBroadcastTest {

    private Configuration configuration = Configuration.empty();

    private Optional<ByteSize> limit(long smaller, long larger, int slots, long heap) {
        return new AutomaticBroadcast(configuration, slots, heap << 20).limit(smaller << 20, larger << 20);
    }

    @Test
    void aSmallSideIsBroadcastOnAnyNumberOfSlots() {
        assertThat(limit(10, 80, 1_000, 4_096)).contains(ByteSize.ofMib(64));
        assertThat(limit(10, 80, 1_000, 512)).contains(ByteSize.ofMib(32));
        assertThat(limit(11, 32, 1, 4_096)).isEmpty();
        assertThat(limit(1, 31, 1, 4_096)).isEmpty();
    }

    @Test
    void limitsFollowTheHeapIfEachSlotWouldShuffleMuchMore() {
        assertThat(limit(42, 126, 2, 4_096)).contains(ByteSize.ofMib(256));
        assertThat(limit(43, 10_000, 2, 4_096)).isEmpty();
        assertThat(limit(42, 126, 3, 4_096)).isEmpty();
        assertThat(limit(11, 10_000, 2, 1_024)).isEmpty();
        assertThat(limit(170, 100_000, 64, 65_536)).contains(ByteSize.ofMib(1_024));
        assertThat(limit(171, 100_000, 64, 65_536)).isEmpty();
    }

    @Test
    void limitsThatAreSetAreNotExceeded() {
        configuration = Configuration.empty().with("evenkeel.join.broadcast.maxFiles", "10m");
        assertThat(limit(11, 10_000, 2, 4_096)).isEmpty();
        configuration = Configuration.empty().with("evenkeel.join.broadcast.maxFiles", "0b");
        assertThat(limit(1, 10_000, 2, 4_096)).isEmpty();
        configuration = Configuration.empty().with("evenkeel.skew.broadcast.threshold", "20m");
        assertThat(limit(1, 10_000, 2, 4_096)).contains(ByteSize.ofMib(20));
        assertThat(limit(11, 10_000, 2, 4_096)).isEmpty();
    }
}
