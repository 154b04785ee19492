package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.util.List;

/**
 * Kryo, with classes found by the application's class loader.
 *
 * <p>Thread-safe: each call borrows a pooled Kryo instance and returns it on success. Kryo's classes are loaded on
 * first use.
 *
 * <pre>
 * 0, 1, the value as {@link LosslessKryo} writes it
 * 0, 2, a Java stream       for cycles that only Java serialization can rebuild
 * no leading 0              a value for {@link LegacyKryo}; never written
 * </pre>
 *
 * <p>To Kryo a leading 0 means null, which this codec never writes, so legacy values don't start with it.
 */
final class KryoCodec extends SerializerCodec {

    private static final int BUFFER_BYTES = 4096;
    private static final int MAX_KEPT_BUFFER_BYTES = 1 << 20;

    private static final byte MARKER = 0;
    private static final byte LOSSLESS = 1;
    private static final byte JAVA = 2;
    private static final int HEADER_BYTES = 2;

    private final JavaCodec java;
    private final ClassLoader loader;
    private final CodecSettings settings;
    private final InstancePool<Instance> idle = new InstancePool<>();
    private final InstancePool<Kryo> idleLegacy = new InstancePool<>();

    KryoCodec(CodecRegistry registry, ClassLoader loader, CodecSettings settings) {
        super(29, "kryo", registry);
        this.java = new JavaCodec(registry, loader);
        this.loader = loader;
        this.settings = settings;
    }

    /** An instance of Kryo with the buffer it writes to. */
    private record Instance(Kryo kryo, Output output) {}

    @Override
    void serialize(Object value, Content content) {
        Instance instance = take();
        Output output = instance.output();
        start(output, LOSSLESS);
        try {
            instance.kryo().writeClassAndObject(output, value);
        } catch (RuntimeException | StackOverflowError e) {
            if (!isCycleForJava(e)) {
                throw notSerializable(value, e);
            }
            start(output, JAVA);
            java.serialize(value, (bytes, length) -> output.writeBytes(bytes, 0, length));
        }
        content.put(output.getBuffer(), output.position());
        if (output.getBuffer().length > MAX_KEPT_BUFFER_BYTES) {
            output.setBuffer(new byte[BUFFER_BYTES], -1);
        }
        idle.giveBack(instance);
    }

    private static void start(Output output, byte format) {
        output.reset();
        output.writeByte(MARKER);
        output.writeByte(format);
    }

    private static boolean isCycleForJava(Throwable failure) {
        return Thrown.causes(failure).stream()
                .anyMatch(cause -> cause instanceof LosslessKryo.CycleException cycle && cycle.resolvedByJava());
    }

    private EngineException notSerializable(Object value, Throwable cause) {
        String subject = "a value of " + value.getClass().getName() + " can't be serialised: ";
        for (Throwable inner : Thrown.causes(cause)) {
            if (inner instanceof LosslessKryo.RejectedException) {
                return new EngineException(ErrorCode.VALUE_NOT_SERIALIZABLE, subject + inner.getMessage(), cause);
            }
        }
        String wayOut = settings.kryoRegistrationRequired()
                ? "register its class with " + CodecSettings.KRYO_CLASSES_TO_REGISTER.key() + ", or make it a record"
                : "make it a record, or set " + CodecSettings.SERIALIZER.key() + " to java";
        return new EngineException(ErrorCode.VALUE_NOT_SERIALIZABLE, subject + withRoot(cause) + "; " + wayOut, cause);
    }

    /** Returns the message with the root cause, which Kryo's wrapper exceptions often omit. */
    private static String withRoot(Throwable failure) {
        List<Throwable> causes = Thrown.causes(failure);
        String text = Thrown.textOf(failure);
        return causes.size() == 1 ? text : text + " (" + Thrown.textOf(causes.get(causes.size() - 1)) + ")";
    }

    @Override
    Object deserialize(byte[] bytes, int offset, int length) {
        if (length < HEADER_BYTES || bytes[offset] != MARKER) {
            return readLegacy(new Input(bytes, offset, length));
        }
        byte format = bytes[offset + 1];
        if (format == JAVA) {
            return java.deserialize(bytes, offset + HEADER_BYTES, length - HEADER_BYTES);
        }
        if (format != LOSSLESS) {
            throw new MalformedEncodingException("no Kryo format has the number " + format
                    + ": the data is corrupt, or written by a newer version of Evenkeel");
        }
        Instance instance = take();
        Object value = read(instance.kryo(), new Input(bytes, offset + HEADER_BYTES, length - HEADER_BYTES));
        idle.giveBack(instance);
        return value;
    }

    private Object readLegacy(Input input) {
        Kryo pooled = idleLegacy.take();
        Kryo kryo = pooled == null ? EngineKryo.createLegacy(loader, settings) : pooled;
        Object value = read(kryo, input);
        idleLegacy.giveBack(kryo);
        return value;
    }

    private static Object read(Kryo kryo, Input input) {
        try {
            Object value = kryo.readClassAndObject(input);
            if (value == null) {
                throw new MalformedEncodingException("Kryo read null, which is never written");
            }
            return value;
        } catch (EngineException e) {
            throw e;
        } catch (RuntimeException e) {
            for (Throwable cause : Thrown.causes(e)) {
                if (cause instanceof EngineException known && known.code() == ErrorCode.VALUE_NOT_SERIALIZABLE) {
                    throw known;
                }
            }
            throw new MalformedEncodingException("Kryo can't read a value: " + Thrown.textOf(e), e);
        }
    }

    /** Returns the number of idle instances. */
    int idle() {
        return idle.size();
    }

    private Instance take() {
        Instance instance = idle.take();
        return instance == null
                ? new Instance(EngineKryo.create(loader, settings), new Output(BUFFER_BYTES, -1))
                : instance;
    }
}
