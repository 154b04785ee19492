/** One task attempt: opens the operators of a stage on one partition, runs them, commits the output and reports. */
@NullMarked
package io.evenkeel.internal.task;

import org.jspecify.annotations.NullMarked;
