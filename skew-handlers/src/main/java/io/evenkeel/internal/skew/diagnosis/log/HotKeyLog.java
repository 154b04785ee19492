package io.evenkeel.internal.skew.diagnosis.log;

/** A key with many of a shuffle's records, and the bounds on its count that the engine logged. */
public record HotKeyLog(String key, long atLeast, long atMost) {}
