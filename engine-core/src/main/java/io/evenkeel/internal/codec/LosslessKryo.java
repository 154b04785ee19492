package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.util.MapReferenceResolver;
import io.evenkeel.internal.record.Detachable;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

/**
 * Kryo with a fail-closed choice of serializers. Kryo's own defaults match by supertype and drop what they don't know about,
 * such as a comparator, a capacity or the fields of a subclass. Here the first rule that applies decides:
 *
 * <ol>
 *   <li>Arrays, enums, and classes that name their own Kryo serializer use Kryo's choice.
 *   <li>The JDK classes that {@link JdkSerializers} lists use the serializer listed there.
 *   <li>Application classes whose state is all in accessible fields, and which don't customize Java serialization, are
 *       written field by field.
 *   <li>Other serializable classes use Java serialization, with nested objects handed back to Kryo.
 *   <li>Everything else is rejected.
 * </ol>
 *
 * <p>Stored files depend on these choices: changing one needs a new format marker in {@link KryoCodec}.
 *
 * <p>Confined to one thread at a time.
 */
final class LosslessKryo extends EngineKryo {

    /** The objects being written that a reader can only construct after their contents. */
    private final List<Object> unfinished = new ArrayList<>();

    LosslessKryo(CodecSettings settings) {
        super(settings);
        setReferenceResolver(new MapReferenceResolver() {
            @Override
            public int getWrittenId(Object object) {
                int id = super.getWrittenId(object);
                if (id != -1) {
                    rejectCycle(object);
                }
                return id;
            }
        });
    }

    /** A value that can't be preserved. The message names its class and the remedy. */
    static class RejectedException extends KryoException {

        private static final long serialVersionUID = 1;

        RejectedException(String message) {
            super(message);
        }
    }

    /** A reference to an object that does not exist yet when the reference is read. Kryo would read null. */
    static final class CycleException extends RejectedException {

        private static final long serialVersionUID = 1;

        private final boolean resolvedByJava;

        CycleException(Class<?> type, boolean resolvedByJava) {
            super("a " + type.getName() + " contains a reference to itself; break the cycle, or use a plain class");
            this.resolvedByJava = resolvedByJava;
        }

        /** Returns whether the cycle survives if the whole value is written by Java serialization. */
        boolean resolvedByJava() {
            return resolvedByJava;
        }
    }

    @SuppressWarnings("ReferenceEquality") // cycles are a matter of identity
    private void rejectCycle(Object object) {
        for (Object outer : unfinished) {
            if (outer == object) {
                Class<?> type = object.getClass();
                boolean inPlace = !type.isRecord() && !ClassTraits.has(type, "writeReplace");
                throw new CycleException(type, inPlace && !(getSerializer(type) instanceof PartsSerializer<?>));
            }
        }
    }

    /** Writes the contents of an object, none of which may refer back to it. */
    void writeContents(Object owner, Runnable write) {
        unfinished.add(owner);
        try {
            write.run();
        } finally {
            unfinished.remove(unfinished.size() - 1);
        }
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public Serializer getDefaultSerializer(Class raw) {
        Class<?> type = raw;
        if (Detachable.class.isAssignableFrom(type)) {
            throw new RejectedException("it holds the values of a group; copy them to a list, or make it a record");
        }
        if (type.isArray()
                || type.isPrimitive()
                || Enum.class.isAssignableFrom(type)
                || ClassTraits.hasKryoSerializer(type)) {
            return super.getDefaultSerializer(type);
        }
        if (ClassTraits.isOfJdk(type)) {
            Serializer<?> listed = JdkSerializers.find(type, () -> super.getDefaultSerializer(type));
            if (listed != null) {
                return listed;
            }
        } else if (!ClassTraits.customizesSerialization(type)) {
            if (type.isRecord()) {
                return PartsSerializer.ofRecord(RecordShape.of(type));
            }
            if (ClassTraits.hasOnlyAccessibleFields(type)) {
                return new BeanSerializer<>(this, type);
            }
        }
        if (type == Object.class) {
            return new BeanSerializer<>(this, type);
        }
        return new EmbeddedJavaSerializer(type);
    }

    @Override
    Serializer<?> closureSerializer() {
        return new EmbeddedJavaSerializer(Serializable.class);
    }

    /** Like a lambda, a proxy has a generated class that can't be found by its name. */
    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public boolean isClosure(Class type) {
        return super.isClosure(type) || (type.isSynthetic() && Prelinked.isLambda(type)) || Proxy.isProxyClass(type);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public boolean isProxy(Class type) {
        return false;
    }
}
