package io.evenkeel.internal.scheduler.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.id.PartitionIndex;
import io.evenkeel.internal.scheduler.task.RoutingChecksums.Change;
import org.junit.jupiter.api.Test;

class RoutingChecksumsTest {

    private final RoutingChecksums checksums = new RoutingChecksums();

    private Change writeSplits(long first, long second) {
        assertThat(checksums.replace(new PartitionIndex(0), first, true, false)).isEqualTo(Change.NONE);
        return checksums.replace(new PartitionIndex(1), second, true, true);
    }

    @Test
    void splitsAreComparedByTheirSum() {
        assertThat(writeSplits(3, 4)).isEqualTo(Change.FIRST);
        assertThat(writeSplits(7, 0)).isEqualTo(Change.NONE);
        assertThat(writeSplits(7, 1)).isEqualTo(Change.MOVED);
    }
}
