/** End-to-end workloads, each run in its own process, and their measurements. */
@NullMarked
package io.evenkeel.perf.workload;

import org.jspecify.annotations.NullMarked;
