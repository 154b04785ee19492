package io.evenkeel.internal.codec;

import org.jspecify.annotations.Nullable;

/**
 * The fallback codec for classes that no other codec covers: a varint length and the serializer's output. Not
 * canonical: equal objects may be serialized differently. Thread-safe.
 */
abstract class SerializerCodec implements Codec<Object> {

    private final int number;
    private final String descriptor;
    private final CodecRegistry registry;

    SerializerCodec(int number, String descriptor, CodecRegistry registry) {
        this.number = number;
        this.descriptor = descriptor;
        this.registry = registry;
    }

    /** Appends the value's bytes, or throws {@link io.evenkeel.error.EngineException} naming its class. */
    abstract void serialize(Object value, Content content);

    /** Reads a value that occupies exactly these bytes. */
    abstract Object deserialize(byte[] bytes, int offset, int length);

    /** Receives the serialized bytes of a value in one call. */
    @FunctionalInterface
    interface Content {
        void put(byte[] bytes, int length);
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
    @SuppressWarnings("ReferenceEquality") // the registry has one codec for each class
    public final boolean accepts(@Nullable Object value) {
        return value != null && registry.forClass(value.getClass()) == this;
    }

    @Override
    public final void write(Object value, ByteWriter out) {
        serialize(value, (bytes, length) -> {
            out.writeVarInt(length);
            out.writeBytes(bytes, 0, length);
        });
    }

    @Override
    public final Object read(ByteReader in) {
        int length = in.readVarInt();
        return deserialize(in.array(), in.skip(length), length);
    }

    @Override
    public final void skip(ByteReader in) {
        in.skip(in.readVarInt());
    }

    @Override
    public final boolean canonical() {
        return false;
    }
}
