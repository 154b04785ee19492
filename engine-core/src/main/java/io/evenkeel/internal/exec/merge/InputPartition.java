package io.evenkeel.internal.exec.merge;

import io.evenkeel.internal.record.Records;

/** A partition that an operator reads in the same task, and opens when it needs it. */
@FunctionalInterface
public interface InputPartition {

    /** Computes the rows. The caller closes them. */
    public Records<Object> open() throws Exception;
}
