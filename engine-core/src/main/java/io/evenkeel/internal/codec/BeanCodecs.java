package io.evenkeel.internal.codec;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the codecs that write {@linkplain BeanShapes beans} field by field. They are valid within a session only. Stateless. */
final class BeanCodecs {
    static final String PREFIX = "bean:";

    private BeanCodecs() {}

    /** Returns the codec of a bean. It rejects one that refers to a mutable object twice, which only Kryo preserves. */
    static RecordCodec of(CodecRegistry registry, Class<?> type) {
        RecordCodec codec = build(registry, type);
        if (mayRepeat(type, false, new HashSet<>())) {
            codec.require(bean -> isTree(codec, bean, new Visited()));
        }
        return codec;
    }

    private static RecordCodec build(CodecRegistry registry, Class<?> type) {
        RecordShape shape = RecordShape.of(type);
        List<RecordCodec.Part> parts = new ArrayList<>();
        for (Field field : shape.fields()) {
            Class<?> declared = field.getType();
            Codec<Object> codec = declared.isPrimitive()
                    ? null
                    : new NullableCodec(BeanShapes.elementOf(field)
                            .<Codec<Object>>map(element -> new ListOf(
                                    new NullableCodec(ofValues(registry, element)), !BeanShapes.isImmutable(element)))
                            .orElseGet(() -> ofValues(registry, declared)));
            boolean takesAll = Modifier.isFinal(declared.getModifiers()) && BeanShapes.isImmutable(declared);
            parts.add(new RecordCodec.Part(shape.components().get(parts.size()), codec, !takesAll));
        }
        RecordCodec codec = new RecordCodec(shape, PREFIX + StoredNames.of(type), false);
        codec.link(parts);
        return codec;
    }

    private static Codec<Object> ofValues(CodecRegistry registry, Class<?> type) {
        return BeanShapes.isLeaf(type) ? registry.forField(type) : build(registry, type);
    }

    /** Returns whether a mutable class occurs twice below a bean, or in a list. */
    private static boolean mayRepeat(Class<?> bean, boolean isInList, Set<Class<?>> seen) {
        if (isInList || !seen.add(bean)) {
            return true;
        }
        for (Field field : BeanShapes.storedFields(bean)) {
            Optional<Class<?>> element = BeanShapes.elementOf(field);
            Class<?> type = element.orElse(field.getType());
            if ((element.isPresent() && !seen.add(List.class))
                    || (!BeanShapes.isImmutable(type) && mayRepeat(type, element.isPresent(), seen))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether no mutable object occurs twice in a value, whose classes the codec accepts. */
    private static boolean isTree(Codec<Object> codec, @Nullable Object value, Visited visited) {
        if (value != null && codec instanceof ListOf list) {
            List<?> elements = (List<?>) value;
            boolean isTree = !ListOf.isMutable(CollectionKind.of(value)) || visited.add(value);
            for (int i = 0; isTree && list.hasBeans() && i < elements.size(); i++) {
                isTree = isTree(list.elements().ofValues(), elements.get(i), visited);
            }
            return isTree;
        } else if (value != null
                && codec instanceof RecordCodec bean
                && !bean.shape().type().isRecord()) {
            for (RecordCodec.Part part : bean.parts()) {
                if (part.chosen()
                        && part.codec() instanceof NullableCodec nullable
                        && !isTree(nullable.ofValues(), part.component().valueOf(value), visited)) {
                    return false;
                }
            }
            return visited.add(value);
        }
        return value == null || !BeanShapes.isMutableValue(value.getClass()) || visited.add(value);
    }

    /** A set by identity. It searches its first objects linearly, because computing an identity hash code is slow. */
    private static final class Visited {
        private final Object[] first = new Object[32];
        private int size;
        private @Nullable Set<Object> rest;

        @SuppressWarnings("ReferenceEquality") // that is its purpose
        boolean add(Object object) {
            for (int i = 0; i < size; i++) {
                if (first[i] == object) {
                    return false;
                }
            }
            if (size < first.length) {
                first[size++] = object;
                return true;
            }
            rest = rest == null ? Collections.newSetFromMap(new IdentityHashMap<>()) : rest;
            return rest.add(object);
        }
    }

    /** A list of one element class: its {@link CollectionKind}, its size and the elements. Views are rejected. */
    private record ListOf(NullableCodec elements, boolean hasBeans) implements Codec<Object> {
        static boolean isMutable(CollectionKind kind) {
            return kind == CollectionKind.MUTABLE || kind == CollectionKind.FIXED_SIZE;
        }

        @Override
        public String descriptor() {
            return "list of " + elements.descriptor();
        }

        @Override
        public boolean accepts(@Nullable Object value) {
            if (!(value instanceof List<?> list)) {
                return false;
            }
            boolean isPlain = switch (CollectionKind.of(list)) {
                case MUTABLE -> list.getClass() == ArrayList.class;
                case IMMUTABLE, STREAM_LIST, FIXED_SIZE, EMPTY, SINGLETON -> true;
                case UNMODIFIABLE_LIST, ACCESS_ORDERED, WRAPPER -> false;
            };
            for (int i = 0; isPlain && i < list.size(); i++) {
                isPlain = elements.accepts(list.get(i));
            }
            return isPlain;
        }

        @Override
        @SuppressWarnings("EnumOrdinal") // the number of the kind
        public void write(Object value, ByteWriter out) {
            List<?> list = (List<?>) value;
            out.writeByte(CollectionKind.of(list).ordinal());
            out.writeVarInt(list.size());
            for (Object element : list) {
                elements.write(element, out);
            }
        }

        @Override
        public Object read(ByteReader in) {
            CollectionKind kind = CollectionKind.withNumber(in.readByte());
            @Nullable Object[] values = new Object[ElementsCodec.readSize(in)];
            for (int i = 0; i < values.length; i++) {
                values[i] = elements.read(in);
            }
            return kind.list(values);
        }

        @Override
        public void skip(ByteReader in) {
            in.readByte();
            for (int left = ElementsCodec.readSize(in); left > 0; left--) {
                elements.skip(in);
            }
        }

        @Override
        public boolean canonical() {
            return false;
        }
    }
}
