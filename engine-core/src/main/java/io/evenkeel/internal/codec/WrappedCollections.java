package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the unmodifiable, synchronized and checked wrappers of {@link Collections} with the collection that they wrap, which
 * decides how keys are looked up. Only Java serialization has access to that collection. Thread-safe.
 *
 * <pre>
 * the objects that the wrapper refers to, as {@link ElementsCodec} writes them
 * varint length, the wrapper's {@link ShallowJava} stream; empty for an unmodifiable map or set
 * </pre>
 */
final class WrappedCollections {

    /** The common wrappers, which are rebuilt without a stream. The rows of all untyped readers are such maps. */
    private static final Set<Class<?>> UNMODIFIABLE = Set.of(
            Collections.unmodifiableMap(new HashMap<>()).getClass(),
            Collections.unmodifiableSet(new HashSet<>()).getClass());

    private static final Unwrapper UNWRAPPER = new Unwrapper();

    private final CodecRegistry registry;
    private final ElementsCodec elements;

    WrappedCollections(CodecRegistry registry, ElementsCodec elements) {
        this.registry = registry;
        this.elements = elements;
    }

    /** Returns the collection in an unmodifiable map or set; null for another value, or if it has a serialization proxy. */
    static @Nullable Object unwrap(Object value) {
        try {
            Object wrapped = UNMODIFIABLE.contains(value.getClass()) ? UNWRAPPER.unwrap(value) : null;
            return (value instanceof Map ? wrapped instanceof Map : wrapped instanceof Set) ? wrapped : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the unmodifiable view of a map or set. */
    static Object wrap(Object collection) {
        return collection instanceof Map<?, ?> map
                ? Collections.unmodifiableMap(map)
                : Collections.unmodifiableSet((Set<?>) collection);
    }

    private byte[] streamOf(Object value, List<Object> nested) {
        try {
            if (UNMODIFIABLE.contains(value.getClass())) {
                nested.add(UNWRAPPER.unwrap(value));
                return new byte[0];
            }
            return ShallowJava.write(value, nested::add);
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "a value of " + value.getClass().getName() + " can't be serialised: " + Thrown.textOf(e)
                            + "; copy it into a plain collection",
                    e);
        }
    }

    void write(Object value, ByteWriter out) {
        List<Object> nested = new ArrayList<>();
        byte[] stream = streamOf(value, nested);
        elements.write(nested, out);
        out.writeVarInt(stream.length);
        out.writeBytes(stream, 0, stream.length);
    }

    /** Writes an unmodifiable map or set, given the codec of the collection that it wraps and what writes that. */
    void writeUnmodifiable(Codec<Object> codec, ByteWriter out, Runnable collection) {
        out.writeVarInt(1);
        registry.tags().writeReference(codec, out);
        collection.run();
        out.writeVarInt(0);
    }

    @SuppressWarnings("NullAway") // nested objects are never null
    Object read(ByteReader in) {
        List<Object> nested = Arrays.asList(elements.read(in));
        int length = in.readVarInt();
        InputStream stream = new ByteArrayInputStream(in.array(), in.skip(length), length);
        try {
            if (length > 0) {
                return ShallowJava.read(stream, nested, registry.loader());
            }
            return wrap(nested.get(0));
        } catch (IOException | ClassNotFoundException | RuntimeException e) {
            throw new MalformedEncodingException("a wrapped collection can't be read: " + Thrown.textOf(e), e);
        }
    }

    void skip(ByteReader in) {
        elements.skip(in);
        in.skip(in.readVarInt());
    }
}
