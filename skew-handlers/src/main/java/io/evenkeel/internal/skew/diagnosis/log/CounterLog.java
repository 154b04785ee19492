package io.evenkeel.internal.skew.diagnosis.log;

/** An accumulator of the program, with its value as a string. */
public record CounterLog(long id, String name, String value) {}
