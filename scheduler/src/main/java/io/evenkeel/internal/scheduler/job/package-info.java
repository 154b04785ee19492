/** The driver's state of a job while its tasks run, wherever they run. */
@NullMarked
package io.evenkeel.internal.scheduler.job;

import org.jspecify.annotations.NullMarked;
