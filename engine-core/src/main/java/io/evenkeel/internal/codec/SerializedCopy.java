package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object by Java serialization within one JVM. The caller copies the parts that would not survive it, and the
 * mutable leaves, to which it may have other references. Stateless.
 */
final class SerializedCopy {
    /** A serialization proxy does not count, since only the stream turns it into the object that it stands for. */
    private static final ClassValue<Boolean> IS_MUTABLE_LEAF = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return CopyStrategy.of(type).isMutableLeaf() && !ClassTraits.resolvesOnRead(type);
        }
    };

    private SerializedCopy() {}

    /** Replaces such a part in the stream. */
    private record Placeholder(int index) implements Serializable {}

    /** Returns the copy, or the value itself if its class rejects serialization. */
    static Object of(Object value, Function<Object, @Nullable Object> copyPart) {
        Map<String, Class<?>> classes = new HashMap<>();
        List<Object> parts = new ArrayList<>();
        try {
            return read(write(value, classes, parts), classes, index -> copyPart.apply(parts.get(index)));
        } catch (NotSerializableException e) {
            return value;
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("can't copy a " + value.getClass().getName(), e);
        }
    }

    /** Serialization drops the fields that an application class inherits from one that is not serializable. */
    static boolean losesFields(Class<?> type) {
        return CopyStrategy.of(type).fields().stream()
                .anyMatch(field -> !Serializable.class.isAssignableFrom(field.getDeclaringClass()));
    }

    private static byte[] write(Object value, Map<String, Class<?>> classes, List<Object> parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            {
                enableReplaceObject(true);
            }

            @Override
            protected void annotateClass(Class<?> type) {
                classes.put(type.getName(), type);
            }

            @Override
            protected Object replaceObject(Object part) {
                if (part instanceof Serializable
                        && !(part instanceof Pair)
                        && !losesFields(part.getClass())
                        && !IS_MUTABLE_LEAF.get(part.getClass())) {
                    return part;
                }
                parts.add(part);
                return new Placeholder(parts.size() - 1);
            }
        }) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    private static Object read(byte[] bytes, Map<String, Class<?>> classes, IntFunction<@Nullable Object> parts)
            throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes)) {
            {
                enableResolveObject(true);
            }

            @Override
            protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
                Class<?> written = classes.get(description.getName());
                return written != null ? written : super.resolveClass(description);
            }

            @Override
            protected @Nullable Object resolveObject(Object part) {
                return part instanceof Placeholder placeholder ? parts.apply(placeholder.index()) : part;
            }
        }) {
            return in.readObject();
        }
    }
}
