package io.evenkeel.internal.scheduler.local;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.internal.straggler.RemoteSlots;
import io.evenkeel.internal.task.LentSlot;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The slots of the other executors in this JVM. A slice runs on the thread that sends it. Thread-safe.
 *
 * @param executors a live view of all executors
 */
record SharedSlots(ExecutorId self, int count, Map<ExecutorId, InProcessExecutor> executors) implements RemoteSlots {

    @Override
    public CompletableFuture<Map<ExecutorId, Integer>> idle() {
        Map<ExecutorId, Integer> idle = new HashMap<>();
        executors.forEach(
                (id, executor) -> idle.put(id, executor.services().load().idleSlots()));
        idle.remove(self);
        return CompletableFuture.completedFuture(idle);
    }

    @Override
    public @Nullable Slot borrow(ExecutorId id, byte[] work) {
        InProcessExecutor executor = executors.get(id);
        LentSlot lent = executor == null ? null : LentSlot.tryOpen(executor.services(), work);
        return executor == null || lent == null ? null : new Borrowed(executor, lent);
    }

    private record Borrowed(InProcessExecutor executor, LentSlot lent) implements Slot {

        @Override
        public byte[] run(byte[] slice) throws IOException {
            byte[] output = lent.run(slice);
            if (!executor.alive()) {
                throw new IOException(executor.id() + " was lost");
            }
            return output;
        }

        @Override
        public void close() {
            lent.close();
        }
    }
}
