package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.vector.BatchSource;
import java.util.function.Supplier;

/**
 * One side of a join.
 *
 * @param pairType the type of its batches; both sides have the same key type
 * @param bytes an estimate of its size, only for comparison with the other side
 * @param rows opens it; only a spilled partition is opened more than once
 */
record JoinInput(RowType pairType, long bytes, Supplier<BatchSource> rows) {}
