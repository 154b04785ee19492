package io.evenkeel.internal.cache;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Marks a cache that the engine has added, and not the program. Rows that can't be serialized are held in it as objects.
 *
 * @param lostMessage the error if it lacks rows that it has written to disk; null to recompute them
 */
public record TemporaryCache(@Nullable String lostMessage) implements Serializable {}
