/** The workloads on other engines, written as their users would, for back-to-back comparison. */
@NullMarked
package io.evenkeel.perf.peers;

import org.jspecify.annotations.NullMarked;
