package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.storage.StorageLevel;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** Messages between executors: they send blocks a chunk at a time, and the slices of stragglers. */
sealed interface BetweenExecutors extends Serializable {

    /**
     * Asks for a block; the answer is the number of a stream, or null if the block is absent.
     *
     * @param producer the attempt that created it; the holder may not yet know that it is published
     */
    record OpenBlock(BlockId block, @Nullable TaskAttemptId producer) implements BetweenExecutors {}

    /** Asks for the next chunk of a stream; the answer at its end is null. */
    record NextChunk(int stream) implements BetweenExecutors {}

    record CloseStream(int stream) implements BetweenExecutors {}

    /** Asks to store a replica of a block, whose chunks are in a stream of the sender. */
    record TakeCopy(BlockId block, StorageLevel level, TaskAttemptId producer, int port, int stream)
            implements BetweenExecutors {}

    /** Asks for an idle slot, under a number that the asker has chosen; the answer is whether there was one. */
    @SuppressWarnings("ArrayRecordComponent") // handed over
    record BorrowSlot(long loan, byte[] work) implements BetweenExecutors {}

    /** Asks a borrowed slot to process a slice; the answer is its output. */
    @SuppressWarnings("ArrayRecordComponent") // handed over
    record RunSlice(long loan, byte[] slice) implements BetweenExecutors {}

    record ReturnSlot(long loan) implements BetweenExecutors {}

    /** Another executor, and how many of its slots have no task: an answer. */
    record Idle(ExecutorId executor, int port, int slots) implements Serializable {}

    /** Some rows of a block: an answer. */
    @SuppressWarnings("ArrayRecordComponent") // handed over
    record Chunk(String codec, int rows, byte[] bytes) implements Serializable {}

    /** The address of another executor, and the attempt that created the block that it holds: an answer. */
    record Place(ExecutorId executor, int port, @Nullable TaskAttemptId producer) implements Serializable {}
}
