/** Replays the schedule of an application with changed tasks, and divides its wall time into parts. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis.replay;

import org.jspecify.annotations.NullMarked;
