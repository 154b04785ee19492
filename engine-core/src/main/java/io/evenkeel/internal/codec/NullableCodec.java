package io.evenkeel.internal.codec;

import org.jspecify.annotations.Nullable;

/** Adds null to another codec: a byte 0 for null, or a byte 1 and the value. Immutable. */
final class NullableCodec implements Codec<Object> {

    static final String PREFIX = "nullable:";

    private final Codec<Object> codec;

    NullableCodec(Codec<Object> codec) {
        this.codec = codec;
    }

    /** Returns the codec of the non-null values. */
    Codec<Object> ofValues() {
        return codec;
    }

    @Override
    public String descriptor() {
        return PREFIX + codec.descriptor();
    }

    @Override
    public boolean accepts(@Nullable Object value) {
        return value == null || codec.accepts(value);
    }

    @Override
    public void write(@Nullable Object value, ByteWriter out) {
        if (value == null) {
            out.writeByte(0);
        } else {
            out.writeByte(1);
            codec.write(value, out);
        }
    }

    @Override
    @SuppressWarnings("NullAway") // null is a value of this codec, which generics can't express
    public Object read(ByteReader in) {
        return Primitives.readBoolean(in) ? codec.read(in) : null;
    }

    @Override
    public void skip(ByteReader in) {
        if (Primitives.readBoolean(in)) {
            codec.skip(in);
        }
    }

    @Override
    public boolean canonical() {
        return codec.canonical();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NullableCodec that && ofValues().equals(that.ofValues());
    }

    @Override
    public int hashCode() {
        return ~ofValues().hashCode();
    }
}
