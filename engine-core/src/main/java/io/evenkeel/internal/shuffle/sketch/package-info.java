/** Frequent keys (heavy hitters) in a stream of records: sketches of bounded size, with guaranteed bounds. */
@NullMarked
package io.evenkeel.internal.shuffle.sketch;

import org.jspecify.annotations.NullMarked;
