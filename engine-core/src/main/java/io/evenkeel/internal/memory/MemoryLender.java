package io.evenkeel.internal.memory;

/**
 * Heap memory outside the engine's pool that one task borrows before it spills, such as unused storage memory of a Spark
 * executor. Called outside every lock, on the task's thread.
 */
public interface MemoryLender {

    /** Lends nothing. */
    MemoryLender NONE = new MemoryLender() {
        @Override
        public long lend(long bytes) {
            return 0;
        }

        @Override
        public void repay(long bytes) {
            throw new IllegalStateException("nothing was lent");
        }
    };

    /** Returns how many of the bytes are granted. */
    long lend(long bytes);

    /** Takes back a positive number of bytes. */
    void repay(long bytes);
}
