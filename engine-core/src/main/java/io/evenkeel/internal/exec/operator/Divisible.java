package io.evenkeel.internal.exec.operator;

import org.jspecify.annotations.Nullable;

/**
 * {@link Records} that can hand off their next rows without creating them. A caller that has detached rows reads
 * further ones only after it has finished all slices. Confined to the task's thread.
 */
public interface Divisible {

    /** Returns whether {@link #detach} is likely to return a slice now. */
    boolean canDetach();

    /** Returns whether its slices are {@link InputSlice.Portable}, except for rows that it has read already. */
    default boolean isPortable() {
        return false;
    }

    /** Returns how many rows can be detached, or -1 if that is not known. */
    default long remainingRows() {
        return -1;
    }

    /**
     * Returns how many rows it has skipped without delivering them, such as those that a scan filter has rejected. They
     * are progress as well, because {@link #remainingRows} counts rows before such filters.
     */
    default long skippedRows() {
        return 0;
    }

    /**
     * Removes the next rows from this input.
     *
     * @param rows about how many are wanted
     * @param maxBytes about how much memory the slice may hold
     * @return null at the end, or if the next row must be read in the usual way
     */
    @Nullable
    InputSlice detach(long rows, long maxBytes) throws Exception;
}
