/** One application as its event log records it: its executors, jobs, stages and tasks. */
@NullMarked
package io.evenkeel.internal.skew.diagnosis.log;

import org.jspecify.annotations.NullMarked;
