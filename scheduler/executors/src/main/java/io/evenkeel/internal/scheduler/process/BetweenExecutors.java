package io.evenkeel.internal.scheduler.process;

import io.evenkeel.id.ExecutorId;
import io.evenkeel.id.TaskAttemptId;
import io.evenkeel.internal.cache.BlockId;
import io.evenkeel.storage.StorageLevel;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** What executors say to each other: they send blocks a chunk at a time, and the slices of stragglers. */
sealed interface BetweenExecutors extends Serializable {

    /**
     * Asks for a block; the answer is the number of a stream, or null if it is not there.
     *
     * @param maker who made it: that everybody may see it may not have been heard of yet
     */
    record OpenBlock(BlockId block, @Nullable TaskAttemptId maker) implements BetweenExecutors {}

    /** Asks for the next chunk of a stream; the answer at its end is null. */
    record NextChunk(int stream) implements BetweenExecutors {}

    record CloseStream(int stream) implements BetweenExecutors {}

    /** Asks to keep a copy of a block, whose chunks a stream of the asker has. */
    record TakeCopy(BlockId block, StorageLevel level, TaskAttemptId maker, int port, int stream)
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

    /** Where another executor is, and who made the block that it holds: an answer. */
    record Place(ExecutorId executor, int port, @Nullable TaskAttemptId maker) implements Serializable {}
}
