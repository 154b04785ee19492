package io.evenkeel.record;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A key and a value as a single object. Immutable, and serializable if both are.
 *
 * @param key the key, which may be null
 * @param value the value, which may be null
 */
public record Pair<K extends @Nullable Object, V extends @Nullable Object>(K key, V value) implements Serializable {

    public static <K extends @Nullable Object, V extends @Nullable Object> Pair<K, V> of(K key, V value) {
        return new Pair<>(key, value);
    }

    /** Returns the key. In the result of a join, this is the value of the left side. */
    public K left() {
        return key;
    }

    /** Returns the value. In the result of a join, this is the value of the right side. */
    public V right() {
        return value;
    }

    /** Returns {@code (key, value)}. */
    @Override
    public String toString() {
        return "(" + key + ", " + value + ")";
    }
}
