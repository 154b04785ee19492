/** Hash aggregation, and the combiners and accumulators that it runs. */
@NullMarked
package io.evenkeel.internal.exec.aggregate;

import org.jspecify.annotations.NullMarked;
