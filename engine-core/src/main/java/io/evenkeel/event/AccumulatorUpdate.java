package io.evenkeel.event;

/**
 * The amount that one task attempt added to a user accumulator. Immutable.
 *
 * @param id the accumulator's id, unique within the session
 */
public record AccumulatorUpdate(int id, String name, long amount) {}
