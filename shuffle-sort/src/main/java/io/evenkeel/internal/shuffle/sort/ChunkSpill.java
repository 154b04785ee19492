package io.evenkeel.internal.shuffle.sort;

import java.nio.file.Path;

/**
 * One spill: a file of chunks like a data file, and an index file with their positions. Immutable.
 *
 * <pre>
 * rows file, per reducer that gets something: int reducer, int length of the row, the row
 * </pre>
 *
 * @param data the chunks, reducer by reducer
 * @param rows an index row per reducer, in order
 * @param level how many times its oldest record was merged
 */
record ChunkSpill(Path data, Path rows, int level) {}
