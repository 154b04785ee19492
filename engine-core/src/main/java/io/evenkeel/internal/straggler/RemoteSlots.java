package io.evenkeel.internal.straggler;

import io.evenkeel.id.ExecutorId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An executor's access to the idle slots of the other executors. Thread-safe. */
public interface RemoteSlots {

    /** For an executor that is alone, or cannot reach the others. */
    RemoteSlots NONE = new RemoteSlots() {
        @Override
        public int count() {
            return 0;
        }

        @Override
        public CompletableFuture<Map<ExecutorId, Integer>> idle() {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public @Nullable Slot borrow(ExecutorId executor, byte[] work) {
            return null;
        }
    };

    /** Returns how many slots the other executors have together. */
    int count();

    /** Asks how many slots of each other executor have no task. Does not wait. */
    CompletableFuture<Map<ExecutorId, Integer>> idle();

    /**
     * Borrows a slot. Returns null if the executor has no idle one after all.
     *
     * @param work describes what the slot is to do with slices
     */
    @Nullable
    Slot borrow(ExecutorId executor, byte[] work) throws Exception;

    /** A borrowed slot. Confined to one thread, which closes it. */
    interface Slot extends AutoCloseable {

        /** Processes a slice and returns its output. Throws if the executor is lost, or the caller is interrupted. */
        byte[] run(byte[] slice) throws Exception;

        /** Returns the slot, and cancels a slice that still runs. */
        @Override
        void close();
    }
}
