package io.evenkeel.internal.codec;

import io.evenkeel.internal.record.Detachable;
import io.evenkeel.record.Row;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A hash that identifies a row by its content on every JVM, also if its class cannot be a key.
 *
 * <p>That is the hash of the row's encoding, unless equal rows can have different encodings. A set or map is written in
 * its iteration order, which differs between JVMs for {@code Set.of} and for hash tables of enums, and a serializer writes
 * a reference where two fields happen to share an object. Such a row is hashed part by part. Confined to one thread.
 */
public final class ContentHash {

    /** A row that is nested more deeply is hashed by its encoding. */
    private static final int MAX_DEPTH = 200;

    /** So is one whose objects are reached again more often than this: a graph can have exponentially many paths. */
    private static final int MAX_REPEATS = 1 << 12;

    /** The stored fields of a class; empty if they may not be its whole content. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            if (type.isArray()
                    || type.isSynthetic()
                    || Enum.class.isAssignableFrom(type)
                    || ClassTraits.isOfJdk(type)
                    || (!type.isRecord() && ClassTraits.customizesSerialization(type))
                    || ClassTraits.hasKryoSerializer(type)
                    || !ClassTraits.hasOnlyAccessibleFields(type)) {
                return Optional.empty();
            }
            return Optional.of(ClassTraits.hierarchy(type)
                    .flatMap(owner -> ClassTraits.fields(owner).sorted(Comparator.comparing(Field::getName)))
                    .filter(field -> !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible())
                    .toList());
        }
    };

    private final CodecRegistry codecs;
    private final ByteWriter encoded = new ByteWriter(256);

    public ContentHash(CodecRegistry codecs) {
        this.codecs = codecs;
    }

    /** Returns whether the encoding of any value of a type depends only on its content. */
    public static boolean isEncodedByContent(RowType type) {
        return type.kind() == RowType.Kind.ENCODED
                ? type.isImmutable() || type.codec() instanceof LeafCodec<?>
                : type.parts().stream().allMatch(ContentHash::isEncodedByContent);
    }

    /** Returns the hash of a row. */
    public long of(@Nullable Object row) {
        if (isEncodedByContent(row, 0)) {
            return ofEncoding(row);
        }
        Walk walk = new Walk();
        long hash = walk.hash(row);
        return walk.hasGivenUp ? ofEncoding(row) : hash;
    }

    private boolean isEncodedByContent(@Nullable Object value, int depth) {
        if (value == null || ConstantClasses.isValue(value.getClass())) {
            return true;
        } else if (value instanceof Detachable group) {
            return isEncodedByContent(group.detached(), depth);
        } else if (value instanceof Set || value instanceof Map || depth == MAX_DEPTH) {
            return false;
        }
        Collection<?> parts = parts(value);
        if (parts == null) {
            return true;
        } else if (codecs.forInstance(value) instanceof SerializerCodec) {
            return false;
        }
        for (Object part : parts) {
            if (!isEncodedByContent(part, depth + 1)) {
                return false;
            }
        }
        return true;
    }

    /** Hashes one row by its parts. */
    private final class Walk {
        /** The depth of each object that encloses the current part, and -1 for the others that were visited. */
        private final IdentityHashMap<Object, Integer> depths = new IdentityHashMap<>();

        private int depth;
        private int repeats;
        private boolean hasGivenUp;

        long hash(@Nullable Object value) {
            if (value instanceof Detachable group) {
                return hash(group.detached());
            }
            Collection<?> parts = value == null || hasGivenUp ? null : parts(value);
            if (value == null || parts == null) {
                return hasGivenUp ? 0 : ofEncoding(value);
            }
            Integer earlier = depths.get(value);
            if (earlier != null && earlier >= 0) {
                return StructuralHash.mix(earlier);
            }
            repeats += earlier != null && !parts.isEmpty() ? 1 : 0;
            hasGivenUp = depth == MAX_DEPTH || repeats > MAX_REPEATS;
            depths.put(value, depth++);
            long hash = combine(value, parts);
            depth--;
            depths.put(value, -1);
            return hash;
        }

        private long combine(Object value, Collection<?> parts) {
            boolean isUnordered = value instanceof Set || value instanceof Map;
            boolean isContainer = isUnordered || value instanceof Collection || value instanceof Map.Entry;
            long hash = isContainer ? parts.size() : StructuralHash.ofRecord(value.getClass());
            for (Object part : parts) {
                hash = isUnordered ? hash + hash(part) : StructuralHash.step(hash, hash(part));
            }
            return StructuralHash.finish(hash);
        }
    }

    /** Returns the values that make up a value; null if only its encoding does. */
    private static @Nullable Collection<?> parts(Object value) {
        if (ConstantClasses.isValue(value.getClass())) {
            return null;
        } else if (value instanceof Collection<?> elements) {
            return elements;
        } else if (value instanceof Map<?, ?> map) {
            return map.entrySet();
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        } else if (value instanceof Object[] elements) {
            return Arrays.asList(elements);
        } else if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        } else if (value instanceof Row row) {
            return List.of(row.schema().names().hashCode(), row.values());
        }
        return FIELDS.get(value.getClass()).map(fields -> values(value, fields)).orElse(null);
    }

    private static List<@Nullable Object> values(Object owner, List<Field> fields) {
        List<@Nullable Object> values = new ArrayList<>(fields.size());
        try {
            for (Field field : fields) {
                values.add(field.get(owner));
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("a field of " + owner.getClass() + " can't be read", e);
        }
        return values;
    }

    @SuppressWarnings("NullAway") // the tagged codec takes null
    private long ofEncoding(@Nullable Object value) {
        encoded.reset();
        codecs.tagged().write(value, encoded);
        return StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }
}
