package io.evenkeel.internal.task;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.lambda.CapturedObjects;
import io.evenkeel.stats.Accumulator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Java serialisation of objects that carry the user's functions, read back under the application's class loader. Only
 * bytes that this process or an authenticated driver wrote are read. Stateless.
 */
public final class JavaBytes {

    private JavaBytes() {}

    /**
     * Writes an object.
     *
     * @throws EngineException with {@link ErrorCode#FUNCTION_NOT_SERIALIZABLE} if something in it can't be written
     */
    public static byte[] write(Object value) {
        return write(value, accumulator -> {});
    }

    /** Writes an object, and reports the accumulators that it references. */
    public static byte[] write(Object value, Consumer<Accumulator> accumulators) {
        return writeWatching(value, reporting(accumulators));
    }

    /**
     * Does the same for a stage's program, in which {@link CapturedObjects} are replaced. It may report an accumulator
     * repeatedly.
     */
    public static byte[] writeProgram(StageProgram program, ClassLoader loader, Consumer<Accumulator> accumulators) {
        CapturedObjects captured = new CapturedObjects(loader);
        byte[] bytes;
        do {
            bytes = write(
                    program, reporting(copy -> accumulators.accept(captured.originalOf(copy))), captured::replace);
        } while (captured.excludeShared());
        return bytes;
    }

    private static Consumer<Object> reporting(Consumer<Accumulator> accumulators) {
        return part -> {
            if (part instanceof Accumulator accumulator) {
                accumulators.accept(accumulator);
            }
        };
    }

    /** Writes an object, and passes it and each object that it refers to once to {@code parts}. */
    public static byte[] writeWatching(Object value, Consumer<Object> parts) {
        return write(value, parts, UnaryOperator.identity());
    }

    private static byte[] write(Object value, Consumer<Object> parts, UnaryOperator<Object> replacement) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new WatchingOutput(bytes, parts, replacement)) {
            out.writeObject(value);
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new EngineException(
                    ErrorCode.FUNCTION_NOT_SERIALIZABLE,
                    "a part of the job can't be sent to tasks: " + Thrown.textOf(e),
                    e);
        }
        return bytes.toByteArray();
    }

    /** Reads an object; its classes are found by the loader. */
    public static Object read(byte[] bytes, ClassLoader loader) {
        return read(bytes, loader, value -> {});
    }

    /**
     * Reads an object and reports its parts.
     *
     * @param parts receives each deserialized object once, after everything that it references has been read
     */
    static Object read(byte[] bytes, ClassLoader loader, Consumer<Object> parts) {
        try (ObjectInputStream in = new LoaderStream(new ByteArrayInputStream(bytes), loader, parts)) {
            return in.readObject();
        } catch (ClassNotFoundException e) {
            throw new EngineException(
                    ErrorCode.INVALID_CONFIGURATION,
                    "the JVM that runs the task cannot find the class " + e.getMessage()
                            + ", which a function of the program needs: put it on the class path as a jar or directory",
                    e);
        } catch (IOException e) {
            throw new EngineException(
                    ErrorCode.INTERNAL, "a part of the job can't be read by its task: " + Thrown.textOf(e), e);
        }
    }

    private static final class WatchingOutput extends ObjectOutputStream {

        private final Consumer<Object> parts;

        private final UnaryOperator<Object> replacement;
        private final Set<Object> wrapped = Collections.newSetFromMap(new IdentityHashMap<>());

        WatchingOutput(OutputStream out, Consumer<Object> parts, UnaryOperator<Object> replacement) throws IOException {
            super(out);
            this.replacement = replacement;
            this.parts = parts;
            enableReplaceObject(true);
        }

        @Override
        protected Object replaceObject(Object value) {
            if (value instanceof SerializedLambda lambda && MethodReference.appliesTo(lambda) && wrapped.add(lambda)) {
                return new MethodReference(lambda, lambda.getInstantiatedMethodType());
            }
            parts.accept(value);
            return replacement.apply(value);
        }
    }

    private static final class LoaderStream extends ObjectInputStream {

        private final ClassLoader loader;
        private final Consumer<Object> parts;

        LoaderStream(InputStream in, ClassLoader loader, Consumer<Object> parts) throws IOException {
            super(in);
            this.loader = loader;
            this.parts = parts;
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object value) {
            parts.accept(value);
            return value;
        }

        @Override
        protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
            try {
                return Class.forName(description.getName(), false, loader);
            } catch (ClassNotFoundException e) {
                return super.resolveClass(description);
            }
        }

        @Override
        protected Class<?> resolveProxyClass(String[] interfaces) throws ClassNotFoundException {
            Class<?>[] types = new Class<?>[interfaces.length];
            for (int i = 0; i < interfaces.length; i++) {
                types[i] = Class.forName(interfaces[i], false, loader);
            }
            return Proxy.newProxyInstance(loader, types, (proxy, method, arguments) -> null)
                    .getClass();
        }
    }
}
