package io.evenkeel.internal.codec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The codecs of the JDK's plain collections. A round trip preserves the elements, their order and the {@link
 * CollectionKind}. None is canonical: elements may have several classes with equal values, and sets and maps
 * have no order.
 *
 * <pre>
 * 0x80, 0x00, kind      omitted for a mutable collection; no element count is written as these two bytes
 * the elements          of a map: all keys, then all values in the same order
 *                       of a wrapper: see {@link WrappedCollections}
 * </pre>
 */
final class CollectionCodecs {

    private CollectionCodecs() {}

    static List<Codec<Object>> all(CodecRegistry registry, ElementsCodec elements) {
        return List.of(
                new ListCodec(registry, elements),
                new SetCodec(registry, elements),
                new MapCodec(registry, elements),
                new OptionalCodec(registry));
    }

    private abstract static class CollectionCodec implements Codec<Object> {

        private static final byte KIND_FOLLOWS = (byte) 0x80;

        private final int number;
        private final String descriptor;
        final WrappedCollections wrapped;
        final CodecRegistry registry;
        final ElementsCodec elements;

        CollectionCodec(int number, String descriptor, CodecRegistry registry, ElementsCodec elements) {
            this.number = number;
            this.descriptor = descriptor;
            this.registry = registry;
            this.elements = elements;
            this.wrapped = new WrappedCollections(registry, elements);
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
            return value != null && registry.forClass(value.getClass()) == this;
        }

        abstract void writeElements(Object value, ByteWriter out);

        abstract Object readElements(CollectionKind kind, ByteReader in);

        void skipElements(ByteReader in) {
            elements.skip(in);
        }

        @Override
        public final void write(Object value, ByteWriter out) {
            CollectionKind kind = CollectionKind.of(value);
            writeKind(kind, out);
            if (kind == CollectionKind.WRAPPER) {
                wrapped.write(value, out);
            } else {
                writeElements(value, out);
            }
        }

        @Override
        public final Object read(ByteReader in) {
            CollectionKind kind = readKind(in);
            return kind == CollectionKind.WRAPPER ? wrapped.read(in) : readElements(kind, in);
        }

        @Override
        public final void skip(ByteReader in) {
            CollectionKind kind = readKind(in);
            if (kind == CollectionKind.WRAPPER) {
                wrapped.skip(in);
            } else {
                skipElements(in);
            }
        }

        @Override
        public final boolean canonical() {
            return false;
        }

        @SuppressWarnings("EnumOrdinal") // the stored number
        static void writeKind(CollectionKind kind, ByteWriter out) {
            if (kind != CollectionKind.MUTABLE) {
                out.writeByte(KIND_FOLLOWS);
                out.writeByte(0);
                out.writeByte(kind.ordinal());
            }
        }

        static CollectionKind readKind(ByteReader in) {
            byte[] bytes = in.array();
            if (in.remaining() < 2 || bytes[in.position()] != KIND_FOLLOWS || bytes[in.position() + 1] != 0) {
                return CollectionKind.MUTABLE;
            }
            in.skip(2);
            return CollectionKind.withNumber(in.readByte());
        }
    }

    private static final class ListCodec extends CollectionCodec implements ListEncoding {

        ListCodec(CodecRegistry registry, ElementsCodec elements) {
            super(25, JdkCollections.LIST, registry, elements);
        }

        @Override
        void writeElements(Object value, ByteWriter out) {
            elements.write((List<?>) value, out);
        }

        @Override
        Object readElements(CollectionKind kind, ByteReader in) {
            return kind.list(elements.read(in));
        }

        @Override
        public int readSize(ByteReader in) {
            return readKind(in) == CollectionKind.WRAPPER ? -1 : ElementsCodec.readSize(in);
        }

        @Override
        public Codec<Object> readElementCodec(ByteReader in) {
            return elements.readCodec(in);
        }

        @Override
        public Header headerOf(List<?> example) {
            Codec<Object> codec = registry.forValue(example.get(0));
            ByteWriter reference = new ByteWriter(0);
            registry.tags().writeReference(codec, reference);
            return new ListHeader(CollectionKind.of(example), codec, reference.toByteArray());
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never modified
    private record ListHeader(CollectionKind kind, Codec<Object> elementCodec, byte[] reference)
            implements ListEncoding.Header {
        @Override
        public void write(int size, ByteWriter out) {
            CollectionCodec.writeKind(kind, out);
            out.writeVarInt(size);
            out.writeBytes(reference, 0, reference.length);
        }
    }

    private static final class SetCodec extends CollectionCodec {

        SetCodec(CodecRegistry registry, ElementsCodec elements) {
            super(26, JdkCollections.SET, registry, elements);
        }

        @Override
        void writeElements(Object value, ByteWriter out) {
            elements.write((Set<?>) value, out);
        }

        @Override
        Object readElements(CollectionKind kind, ByteReader in) {
            return kind.set(elements.read(in));
        }
    }

    private static final class MapCodec extends CollectionCodec implements MapEncoding {

        MapCodec(CodecRegistry registry, ElementsCodec elements) {
            super(27, JdkCollections.MAP, registry, elements);
        }

        @Override
        void writeElements(Object value, ByteWriter out) {
            Map<?, ?> map = (Map<?, ?>) value;
            elements.write(map.keySet(), out);
            elements.write(map.values(), out);
        }

        @Override
        public void writeUnmodifiable(List<@Nullable Object> keys, List<@Nullable Object> values, ByteWriter out) {
            writeKind(CollectionKind.WRAPPER, out);
            wrapped.writeUnmodifiable(this, out, () -> {
                elements.write(keys, out);
                elements.write(values, out);
            });
        }

        @Override
        Object readElements(CollectionKind kind, ByteReader in) {
            return kind.map(elements.read(in), elements.read(in));
        }

        @Override
        void skipElements(ByteReader in) {
            elements.skip(in);
            elements.skip(in);
        }
    }

    /** Writes the content, or null, with the tagged codec. */
    private static final class OptionalCodec implements Codec<Object> {

        private final CodecRegistry registry;

        OptionalCodec(CodecRegistry registry) {
            this.registry = registry;
        }

        @Override
        public int number() {
            return 28;
        }

        @Override
        public String descriptor() {
            return "optional";
        }

        @Override
        public boolean accepts(@Nullable Object value) {
            return value instanceof Optional;
        }

        @Override
        @SuppressWarnings("NullAway") // the tagged codec accepts null
        public void write(Object value, ByteWriter out) {
            registry.tagged().write(((Optional<?>) value).orElse(null), out);
        }

        @Override
        public Object read(ByteReader in) {
            return Optional.ofNullable(registry.tagged().read(in));
        }

        @Override
        public void skip(ByteReader in) {
            registry.tagged().skip(in);
        }

        @Override
        public boolean canonical() {
            return false;
        }
    }
}
