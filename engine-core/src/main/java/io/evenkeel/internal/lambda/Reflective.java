package io.evenkeel.internal.lambda;

/** Marks a function of the engine that converts objects to a {@code Row} by reflection. Nothing can be proven about it, so it is not analysed. */
public interface Reflective {}
