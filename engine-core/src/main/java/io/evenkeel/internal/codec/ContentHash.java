package io.evenkeel.internal.codec;

import io.evenkeel.internal.record.Detachable;
import io.evenkeel.record.Pair;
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
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * A hash that identifies a row by its content on every JVM, also if its class cannot be a key.
 *
 * <p>That is the hash of the row's encoding, unless equal rows can have different encodings. A set or map is written in
 * its iteration order, which differs between JVMs for {@code Set.of} and for hash tables of enums, and a serializer
 * writes a reference where two fields happen to share an object. Such a row is hashed part by part, down to the objects
 * that write themselves. Confined to one thread.
 */
public final class ContentHash {

    /** A row that is nested more deeply is hashed by its encoding. */
    private static final int MAX_DEPTH = 200;

    /** So is one whose objects are reached again more often than this: a graph can have exponentially many paths. */
    private static final int MAX_REPEATS = 1 << 12;

    /** The stored fields of a class that are declared outside the JDK; empty if more belongs to its content. */
    private static final ClassValue<Optional<List<Field>>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
            List<Field> stored = ClassTraits.hierarchy(type)
                    .filter(owner -> !ClassTraits.isOfJdk(owner))
                    .flatMap(owner -> ClassTraits.fields(owner).sorted(Comparator.comparing(Field::getName)))
                    .filter(field -> !Modifier.isTransient(field.getModifiers()))
                    .toList();
            boolean isKnown = isContainer(type) || isWrittenByFields(type);
            return isKnown && stored.stream().allMatch(Field::trySetAccessible)
                    ? Optional.of(stored)
                    : Optional.empty();
        }
    };

    /** Whether a class is a scalar or a record of scalars, whose parts need not be examined. */
    private static final ClassValue<Boolean> IS_FLAT = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.isRecord()
                    ? Arrays.stream(type.getRecordComponents())
                            .allMatch(component -> RecordConstructors.isScalar(component.getType()))
                    : RecordConstructors.isScalar(type);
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
        if (value == null || IS_FLAT.get(value.getClass())) {
            return true;
        } else if (depth == MAX_DEPTH) {
            return false;
        } else if (value instanceof Pair<?, ?> pair) {
            return isEncodedByContent(pair.key(), depth + 1) && isEncodedByContent(pair.value(), depth + 1);
        } else if (value instanceof Detachable group) {
            return isEncodedByContent(group.detached(), depth);
        }
        Parts parts = Parts.of(value);
        if (parts == null) {
            return true;
        } else if (!parts.unordered().isEmpty() || codecs.forInstance(value) instanceof SerializerCodec) {
            return false;
        }
        for (Object part : parts.ordered()) {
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
            Parts parts = value == null || hasGivenUp ? null : Parts.of(value);
            if (value == null || parts == null) {
                return hasGivenUp ? 0 : ofEncoding(value);
            }
            Integer earlier = depths.get(value);
            if (earlier != null && earlier >= 0) {
                return StructuralHash.mix(earlier);
            }
            repeats += earlier != null && parts.size() > 0 ? 1 : 0;
            hasGivenUp = depth == MAX_DEPTH || repeats > MAX_REPEATS;
            depths.put(value, depth++);
            long hash = isContainer(value.getClass()) ? parts.size() : StructuralHash.ofRecord(value.getClass());
            for (Object part : parts.unordered()) {
                hash += hash(part);
            }
            for (Object part : parts.ordered()) {
                hash = StructuralHash.step(hash, hash(part));
            }
            depth--;
            depths.put(value, -1);
            return StructuralHash.finish(hash);
        }
    }

    /** The values that make up a value. */
    private record Parts(Collection<?> ordered, Collection<?> unordered) {

        /** Returns null if only its encoding shows the content of a value. */
        static @Nullable Parts of(Object value) {
            if (ConstantClasses.isValue(value.getClass())) {
                return null;
            } else if (value instanceof Object[] elements) {
                return new Parts(Arrays.asList(elements), List.of());
            } else if (value instanceof Optional<?> optional) {
                return new Parts(optional.stream().toList(), List.of());
            } else if (value instanceof Row row) {
                return new Parts(List.of(row.schema().names().hashCode(), row.values()), List.of());
            }
            List<Field> fields = FIELDS.get(value.getClass()).orElse(null);
            if (fields == null) {
                return null;
            }
            List<@Nullable Object> ordered = values(value, fields);
            if (value instanceof Record) {
                return new Parts(ordered, List.of());
            } else if (value instanceof Map<?, ?> map) {
                return new Parts(ordered, entries(map));
            } else if (value instanceof List || value instanceof Queue) {
                ordered.addAll((Collection<?>) value);
            } else if (value instanceof Collection<?> elements) {
                return new Parts(ordered, elements);
            } else if (value instanceof Map.Entry<?, ?> entry) {
                ordered.addAll(Arrays.asList(entry.getKey(), entry.getValue()));
            }
            return new Parts(ordered, List.of());
        }

        /** The entries of a map may refer to each other and to the map. */
        private static List<Object> entries(Map<?, ?> map) {
            List<Object> entries = new ArrayList<>(map.size());
            map.forEach((key, value) -> entries.add(Arrays.asList(key, value)));
            return entries;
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

        int size() {
            return ordered.size() + unordered.size();
        }
    }

    private static boolean isContainer(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Map.Entry.class.isAssignableFrom(type);
    }

    private static boolean isWrittenByFields(Class<?> type) {
        if (type.isArray() || type.isSynthetic() || ClassTraits.isOfJdk(type)) {
            return false;
        }
        return type.isRecord()
                || (ClassTraits.hasOnlyAccessibleFields(type)
                        && !ClassTraits.customizesWriting(type)
                        && !ClassTraits.hasKryoSerializer(type));
    }

    @SuppressWarnings("NullAway") // the tagged codec takes null
    private long ofEncoding(@Nullable Object value) {
        encoded.reset();
        codecs.tagged().write(value, encoded);
        return StructuralHash.hashBytes(encoded.array(), 0, encoded.position());
    }
}
