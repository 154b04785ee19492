package io.evenkeel.internal.codec;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The part of the encodings of collections that holds their elements. Elements of one class share one reference to
 * their codec. Immutable.
 *
 * <pre>
 * varint number of elements
 * reference to a codec, as {@link TaggedCodec} writes it; only if there are elements
 * the elements, one after the other
 * </pre>
 */
final class ElementsCodec {

    private final CodecRegistry registry;

    ElementsCodec(CodecRegistry registry) {
        this.registry = registry;
    }

    /** Returns the element count; rejects one above the remaining bytes, as each element takes at least one byte. */
    static int readSize(ByteReader in) {
        int size = in.readVarInt();
        if (size < 0 || size > in.remaining()) {
            throw new MalformedEncodingException(size + " elements, but only " + in.remaining() + " bytes are left");
        }
        return size;
    }

    void write(Collection<?> values, ByteWriter out) {
        int size = values.size();
        out.writeVarInt(size);
        if (size == 0) {
            return;
        }
        Object[] elements = values.toArray(); // iterating over a hash table twice would miss the cache twice
        if (elements.length != size) {
            throw new IllegalStateException(
                    "a collection of size " + size + " returned " + elements.length + " elements");
        }
        Codec<Object> codec = common(elements);
        registry.tags().writeReference(codec, out);
        for (Object value : elements) {
            codec.write(value, out);
        }
    }

    /** Returns the codec of the first element if it accepts all elements. */
    private Codec<Object> common(Object[] values) {
        Codec<Object> codec = registry.forValue(values[0]);
        for (Object value : values) {
            if (!codec.accepts(value)) {
                return registry.tagged();
            }
        }
        return codec;
    }

    @Nullable
    Object[] read(ByteReader in) {
        @Nullable Object[] values = new @Nullable Object[readSize(in)];
        if (values.length > 0) {
            Codec<Object> codec = readCodec(in);
            for (int i = 0; i < values.length; i++) {
                values[i] = codec.read(in);
            }
        }
        return values;
    }

    /** Reads what follows a size other than 0. */
    Codec<Object> readCodec(ByteReader in) {
        return registry.tags().readReference(in);
    }

    void skip(ByteReader in) {
        int size = readSize(in);
        if (size > 0) {
            Codec<Object> codec = readCodec(in);
            for (int i = 0; i < size; i++) {
                codec.skip(in);
            }
        }
    }
}
