package io.evenkeel.internal.skew.diagnosis.judge;

import java.util.OptionalInt;

/**
 * Tasks that took far longer than the others without having more data.
 *
 * @param slowTasks how many took at least twice the median
 * @param executorNumber the executor that nearly all ran on; empty if there is none
 * @param work the tasks without the cause
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Straggler(StragglerCause cause, int slowTasks, OptionalInt executorNumber, long[] work) {}
