package io.evenkeel.internal.memory;

import java.util.function.LongPredicate;

/**
 * A task that accounts for structures of narrow operators, whose owners empty them when memory is short. Confined to the task's
 * thread.
 */
public interface MemoryAccounts {

    /**
     * Returns an account for one structure, which is released when the task ends. It takes the current size of the structure, and
     * returns false if the task's execution memory has no room for it.
     *
     * @param name what messages call the structure
     */
    LongPredicate newAccount(String name);

    /** Returns the share of the task's execution memory that one operator may use. It depends only on the settings. */
    long operatorBytes();
}
