/** Adaptive execution: decides from runtime statistics, between map and reduce side, how tasks read shuffles. */
@NullMarked
package io.evenkeel.internal.plan.adapt;

import org.jspecify.annotations.NullMarked;
