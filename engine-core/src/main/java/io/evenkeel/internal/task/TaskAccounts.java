package io.evenkeel.internal.task;

import io.evenkeel.internal.memory.MemoryAccounts;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.TaskMemory;
import io.evenkeel.internal.memory.Unspillable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** The execution memory of a task's {@link MemoryAccounts}. Confined to the task's thread; the task closes it. */
final class TaskAccounts implements AutoCloseable {
    private final TaskMemory memory;
    private final List<MemoryLease> leases = new ArrayList<>();

    TaskAccounts(TaskMemory memory) {
        this.memory = memory;
    }

    /** Returns an account as {@link MemoryAccounts#newAccount} describes it. It leaves room for the task's operators. */
    LongPredicate open(String name) {
        MemoryLease lease = memory.lease(new Unspillable(name));
        leases.add(lease);
        return bytes -> {
            lease.shrinkTo(bytes);
            try {
                return lease.growWithin(bytes, 2 * bytes);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    @Override
    public void close() {
        leases.forEach(MemoryLease::close);
    }
}
