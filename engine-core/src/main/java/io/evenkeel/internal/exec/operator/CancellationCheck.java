package io.evenkeel.internal.exec.operator;

import io.evenkeel.operator.TaskContext;

/**
 * Checks for cancellation at intervals while a function produces rows without reading any, which the source cannot
 * notice. Confined to the task's thread.
 */
public final class CancellationCheck implements Runnable {
    private static final int ROWS_PER_CHECK = 1 << 12;

    private final TaskContext context;
    private int rows;

    public CancellationCheck(TaskContext context) {
        this.context = context;
    }

    /** Counts a row. */
    @Override
    public void run() {
        if (++rows % ROWS_PER_CHECK == 0) {
            context.checkCancelled();
        }
    }
}
