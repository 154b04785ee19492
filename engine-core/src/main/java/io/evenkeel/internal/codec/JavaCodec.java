package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** Java serialization that resolves classes with the application's class loader. Stateless and thread-safe. */
final class JavaCodec extends SerializerCodec {

    /** For each class, a non-transient application field that Java serialization would silently drop. */
    private static final ClassValue<Optional<String>> DROPPED_FIELD = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            if (!Serializable.class.isAssignableFrom(type)
                    || ClassTraits.has(type, "writeObject", ObjectOutputStream.class)) {
                return Optional.empty();
            }
            return ClassTraits.skippedByJava(type).stream()
                    .filter(field -> !ClassTraits.isOfJdk(field.getDeclaringClass()))
                    .map(field -> field.getDeclaringClass().getName() + "." + field.getName())
                    .findFirst();
        }
    };

    private final ClassLoader loader;

    JavaCodec(CodecRegistry registry, ClassLoader loader) {
        super(30, "java", registry);
        this.loader = loader;
    }

    @Override
    void serialize(Object value, Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new CheckingStream(bytes)) {
            out.writeObject(value);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "a value of " + value.getClass().getName() + " can't be serialised: " + Thrown.textOf(e)
                            + "; make it a record, let it and its fields implement java.io.Serializable, or set "
                            + CodecSettings.SERIALIZER.key() + " to kryo",
                    e);
        }
        content.put(bytes.toByteArray(), bytes.size());
    }

    @Override
    Object deserialize(byte[] bytes, int offset, int length) {
        try (ObjectInputStream in = new LoaderStream(new ByteArrayInputStream(bytes, offset, length), loader)) {
            return in.readObject();
        } catch (ClassNotFoundException e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE, "class " + e.getMessage() + " of a value is not found", e);
        } catch (IOException | RuntimeException e) {
            throw new MalformedEncodingException("Java serialisation can't read a value: " + Thrown.textOf(e), e);
        }
    }

    /** Rejects objects that would lose the fields of a non-serializable superclass. */
    private static final class CheckingStream extends ObjectOutputStream {

        CheckingStream(ByteArrayOutputStream out) throws IOException {
            super(out);
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object object) throws IOException {
            Class<?> type = object.getClass();
            Optional<String> dropped = DROPPED_FIELD.get(type);
            if (dropped.isPresent()) {
                throw new IOException(type.getName() + " would lose the field " + dropped.get()
                        + ", whose class is not serializable");
            }
            return object;
        }
    }

    /** Finds classes by the application's class loader. */
    static class LoaderStream extends ObjectInputStream {

        private final ClassLoader loader;

        LoaderStream(InputStream in, ClassLoader loader) throws IOException {
            super(in);
            this.loader = loader;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            try {
                return StoredNames.find(description.getName(), loader);
            } catch (ClassNotFoundException e) {
                return super.resolveClass(description);
            }
        }

        @Override
        @SuppressWarnings("deprecation") // the stream needs the proxy class and creates the instance itself
        protected Class<?> resolveProxyClass(String[] interfaces) throws ClassNotFoundException {
            Class<?>[] types = new Class<?>[interfaces.length];
            for (int i = 0; i < types.length; i++) {
                types[i] = StoredNames.find(interfaces[i], loader);
            }
            return Proxy.getProxyClass(loader, types);
        }
    }
}
