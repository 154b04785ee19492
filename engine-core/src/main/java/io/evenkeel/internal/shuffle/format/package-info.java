/**
 * The files of a shuffle: chunks in a data file, and the index that commits them.
 *
 * <p>A writer uses {@link io.evenkeel.internal.shuffle.format.AttemptFiles} for everything it creates, gives a
 * {@link io.evenkeel.internal.shuffle.format.ShuffleCommit} one {@link io.evenkeel.internal.shuffle.format.IndexRow}
 * per reducer, in order, as a {@link io.evenkeel.internal.shuffle.format.ReducerWriter} produces them, and commits.
 */
@NullMarked
package io.evenkeel.internal.shuffle.format;

import org.jspecify.annotations.NullMarked;
