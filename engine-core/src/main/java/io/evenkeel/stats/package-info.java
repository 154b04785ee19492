/** Accumulators and task metrics. */
@NullMarked
package io.evenkeel.stats;

import org.jspecify.annotations.NullMarked;
