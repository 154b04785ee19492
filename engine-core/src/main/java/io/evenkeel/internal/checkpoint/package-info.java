/** Checkpoints: datasets written in full, so that their lineage need not be retained or recomputed. */
@NullMarked
package io.evenkeel.internal.checkpoint;

import org.jspecify.annotations.NullMarked;
