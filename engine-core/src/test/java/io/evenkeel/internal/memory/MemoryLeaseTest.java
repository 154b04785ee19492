package io.evenkeel.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.error.EngineException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemoryLeaseTest {

    private static final long ALL = 1000;

    private final TaskMemory memory = new MemoryManager(ALL).forTask(TaskMemoryTest.task(0));

    /** A structure that gives back all its leases when it is asked. */
    private final class Structure implements MemoryConsumer {

        private final List<MemoryLease> leases = new ArrayList<>();

        MemoryLease lease() {
            MemoryLease lease = memory.lease(this);
            leases.add(lease);
            return lease;
        }

        @Override
        public String name() {
            return "structure";
        }

        @Override
        public void spill(long wantedBytes) {
            leases.forEach(MemoryLease::close);
        }
    }

    private final Structure structure = new Structure();

    @Test
    void growsWhollyOrNotAtAllOrAsFarAsThereIsMemory() throws IOException {
        MemoryLease lease = memory.lease(structure);
        assertThat(lease.grow(600)).isTrue();
        assertThat(lease.grow(600)).isFalse();
        assertThat(lease.bytes()).isEqualTo(memory.heldBytes()).isEqualTo(600);
        assertThat(lease.growUpTo(600)).isEqualTo(400);
        assertThatThrownBy(() -> lease.require(1)).isInstanceOf(EngineException.class);
        assertThat(lease.bytes()).isEqualTo(memory.heldBytes()).isEqualTo(ALL);
        lease.shrinkTo(300);
        lease.shrinkTo(400);
        assertThat(lease.bytes()).isEqualTo(memory.heldBytes()).isEqualTo(300);
        lease.close();
        lease.close();
        assertThat(memory.heldBytes()).isZero();
    }

    @Test
    void mayBeEmptiedByItsOwnerWhileItGrows() throws IOException {
        MemoryLease lease = structure.lease();
        assertThat(lease.grow(700)).isTrue();
        assertThat(lease.grow(800)).isTrue();
        assertThat(lease.bytes()).isEqualTo(memory.heldBytes()).isEqualTo(800);
    }

    @Test
    void cannotGiveBackMoreThanItHolds() throws IOException {
        MemoryLease lease = structure.lease();
        lease.require(200);
        assertThatThrownBy(() -> lease.shrink(201)).isInstanceOf(IllegalArgumentException.class);
        assertThat(memory.heldBytes()).isEqualTo(200);
    }

    @Test
    void countsThePagesThatItMakes() throws IOException {
        MemoryLease lease = memory.lease(structure);
        assertThat(lease.newPage(400, 400)).hasSize(400);
        assertThat(lease.newPage(100, 5000)).hasSize(600);
        assertThat(lease.newPage(1, 1)).isNull();
        assertThat(lease.bytes()).isEqualTo(memory.heldBytes()).isEqualTo(ALL);
        memory.close();
        lease.close();
        assertThat(lease.bytes()).isZero();
    }
}
