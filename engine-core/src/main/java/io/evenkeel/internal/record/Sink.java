package io.evenkeel.internal.record;

/**
 * A consumer of pushed rows.
 *
 * <p>Confined to the task's thread.
 */
@FunctionalInterface
public interface Sink<T> {

    /**
     * Consumes one row.
     *
     * @return true to receive more; false to stop, in which case this row still counts as consumed
     */
    boolean accept(T row) throws Exception;
}
