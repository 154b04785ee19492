package io.evenkeel.internal.storage.store;

import java.io.Serializable;
import java.net.URI;

/**
 * A completely written file that is invisible until it is published. Immutable.
 *
 * @param place its final location
 * @param bytes how long it is
 * @param ticket the token that its store needs to publish it; a word without white space
 */
public record PendingFile(URI place, long bytes, String ticket) implements Serializable {}
