package io.evenkeel.internal.codec;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Consumer;

/**
 * Java serialization of one object without the objects that it refers to: those are handed to the caller, and the stream holds
 * their positions. A JDK collection thus keeps its comparator, capacity or defaults, while its elements need not be
 * serializable. Stateless.
 */
final class ShallowJava {

    /** The serial proxies of the JDK, and the frames of a stack trace: too small for a stream of their own. */
    private static final ClassValue<Boolean> INLINED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type == StackTraceElement.class
                    || (ClassTraits.isOfJdk(type)
                            && !Modifier.isPublic(type.getModifiers())
                            && Serializable.class.isAssignableFrom(type)
                            && ClassTraits.has(type, "readResolve"));
        }
    };

    private ShallowJava() {}

    /** A placeholder for a nested object. Its name is in stored files. */
    private record Nested(int index) implements Serializable {}

    /**
     * Serializes an object.
     *
     * @param nested receives each nested object once
     */
    static byte[] write(Object value, Consumer<Object> nested) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes) {
            private boolean rootSeen;
            private int taken;

            {
                enableReplaceObject(true);
            }

            @Override
            protected Object replaceObject(Object object) {
                boolean stays = !rootSeen || object instanceof String || INLINED.get(object.getClass());
                rootSeen = true;
                if (stays) {
                    return object;
                }
                nested.accept(object);
                return new Nested(taken++);
            }
        }) {
            out.writeObject(value);
        }
        return bytes.toByteArray();
    }

    /** Reads an object, given the nested objects that were taken from it, in their order. */
    static Object read(InputStream bytes, List<Object> nested, ClassLoader loader)
            throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new JavaCodec.LoaderStream(bytes, loader) {
            {
                enableResolveObject(true);
            }

            @Override
            protected Object resolveObject(Object object) {
                return object instanceof Nested place ? nested.get(place.index()) : object;
            }
        }) {
            return in.readObject();
        }
    }
}
