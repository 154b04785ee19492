/**
 * Shuffle writing without sorting, shared by the bypass and hash writers: each reducer's rows are buffered separately
 * and become the chunks of its segment.
 */
@NullMarked
package io.evenkeel.internal.shuffle.segment;

import org.jspecify.annotations.NullMarked;
