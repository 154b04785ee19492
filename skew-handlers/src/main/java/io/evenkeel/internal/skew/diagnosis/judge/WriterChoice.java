package io.evenkeel.internal.skew.diagnosis.judge;

/** A stage's shuffle writer and the reason for it; known only for this engine's stages that write a shuffle. */
public record WriterChoice(String name, String reason) {}
