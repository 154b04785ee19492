package io.evenkeel.internal.codec;

import org.jspecify.annotations.Nullable;

/** A codec of exactly one class that needs no other codec. Immutable. */
abstract class LeafCodec<T> implements Codec<T> {

    private final int number;
    private final Class<T> type;
    private final String descriptor;

    /**
     * @param number see {@link Codec#number}
     */
    LeafCodec(int number, Class<T> type, String descriptor) {
        this.number = number;
        this.type = type;
        this.descriptor = descriptor;
    }

    final Class<T> type() {
        return type;
    }

    @Override
    public final int number() {
        return number;
    }

    @Override
    public final String descriptor() {
        return descriptor;
    }

    @Override
    public final boolean accepts(@Nullable Object value) {
        return value != null && value.getClass() == type;
    }

    @Override
    public boolean canonical() {
        return true;
    }

    @Override
    public String toString() {
        return descriptor;
    }
}
