package io.evenkeel.kafka;

import java.io.Serializable;

/**
 * The record that a transaction writes besides its messages, to mark the run as written. Immutable; travels with the
 * task.
 *
 * @param topic the position topic
 * @param version of the position that the run started from; any other means that another run committed first
 */
@SuppressWarnings("ArrayRecordComponent") // the array is never modified
record RunMark(PositionTopic topic, String run, long version, byte[] position) implements Serializable {}
