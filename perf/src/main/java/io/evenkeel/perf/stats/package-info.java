/** Statistics of benchmark runs. */
@NullMarked
package io.evenkeel.perf.stats;

import org.jspecify.annotations.NullMarked;
