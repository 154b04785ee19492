package io.evenkeel.internal.codec;

import org.jspecify.annotations.Nullable;

/** The codec for absent values: writes no bytes and reads null. Immutable. */
final class NoneCodec implements Codec<Object> {

    static final String DESCRIPTOR = "none";

    @Override
    public String descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public boolean accepts(@Nullable Object value) {
        return value == null;
    }

    @Override
    public void write(@Nullable Object value, ByteWriter out) {}

    @Override
    @SuppressWarnings("NullAway") // null is this codec's only value, which generics can't express
    public Object read(ByteReader in) {
        return null;
    }

    @Override
    public boolean canonical() {
        return true;
    }
}
