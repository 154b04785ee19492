package io.evenkeel.internal.skew.strategy;

import org.jspecify.annotations.Nullable;

/**
 * A key with a salt: rows of one key in different parts go to different reducers. Immutable.
 *
 * @param key the user's key
 * @param part 0 if the key is not spread
 */
record SaltedKey(@Nullable Object key, int part) {}
