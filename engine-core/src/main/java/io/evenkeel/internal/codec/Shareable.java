package io.evenkeel.internal.codec;

import java.io.Serializable;

/**
 * Marks a class of the engine whose instances the tasks of one JVM may share instead of deserializing copies. An instance
 * must never change its serialized fields, or a {@code BitSet} in them. Tasks may use its transient fields only as
 * thread-safe caches. The other objects that it refers to are checked separately.
 */
public interface Shareable extends Serializable {}
