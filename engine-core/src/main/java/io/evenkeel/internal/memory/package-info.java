/** Execution and storage memory: limits, spilling and eviction. */
@NullMarked
package io.evenkeel.internal.memory;

import org.jspecify.annotations.NullMarked;
