package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * {@link ShallowJava} inside Kryo. Rejects a class when an instance is written, not when the serializer is created: Kryo also
 * asks for the serializers of null fields and of {@code Class} values. Immutable.
 *
 * <pre>
 * for each nested object: true, the object
 * false
 * varint length, the Java stream
 * the fields of non-serializable superclasses
 * </pre>
 */
final class EmbeddedJavaSerializer extends Serializer<Object> {

    private final List<Field> inherited;
    private final boolean accessible;

    EmbeddedJavaSerializer(Class<?> type) {
        List<Field> skipped = ClassTraits.skippedByJava(type);
        inherited = skipped.stream()
                .filter(field -> !ClassTraits.isOfJdk(field.getDeclaringClass()) && field.trySetAccessible())
                .toList();
        accessible = inherited.size() == skipped.size();
    }

    @Override
    public void write(Kryo kryo, Output output, Object value) {
        requireSupported(kryo, value);
        ((LosslessKryo) kryo).writeContents(value, () -> {
            byte[] stream;
            try {
                stream = ShallowJava.write(value, nested -> writeNested(kryo, output, nested));
            } catch (IOException e) {
                throw new KryoException(
                        "Java serialization of " + value.getClass().getName() + " failed", e);
            }
            output.writeBoolean(false);
            output.writeVarInt(stream.length, true);
            output.writeBytes(stream);
            inherited.forEach(field -> kryo.writeClassAndObject(output, BeanSerializer.get(field, value)));
        });
    }

    private void requireSupported(Kryo kryo, Object value) {
        Class<?> type = value.getClass();
        if (!(value instanceof Serializable)) {
            String remedy;
            if (kryo.isClosure(type)) {
                remedy = "give the lambda a serializable type, such as SerializableFunction or SerializableComparator"
                        + " (SerializableComparator.comparing instead of Comparator.comparing)";
            } else if (ClassTraits.isOfJdk(type)) {
                remedy = "keep its data instead of the object, or make the field transient";
            } else {
                remedy = "let it implement java.io.Serializable";
            }
            throw new LosslessKryo.RejectedException(
                    type.getName() + " is not serializable and its state is not accessible; " + remedy);
        }
        if (!accessible
                && !ClassTraits.isOfJdk(type)
                && !ClassTraits.has(type, "writeObject", ObjectOutputStream.class)) {
            throw new LosslessKryo.RejectedException(
                    type.getName() + " inherits state from a class that is not serializable; give it"
                            + " writeObject and readObject methods that save that state");
        }
    }

    private static void writeNested(Kryo kryo, Output output, Object nested) {
        output.writeBoolean(true);
        ((EngineKryo) kryo).writeUnregistered(output, nested);
    }

    @Override
    public Object read(Kryo kryo, Input input, Class<?> type) {
        List<Object> nested = new ArrayList<>();
        while (input.readBoolean()) {
            nested.add(kryo.readClassAndObject(input));
        }
        byte[] stream = input.readBytes(input.readVarInt(true));
        Object value;
        try {
            value = ShallowJava.read(new ByteArrayInputStream(stream), nested, kryo.getClassLoader());
        } catch (IOException | ClassNotFoundException e) {
            throw new KryoException("Java deserialization of " + type.getName() + " failed: " + e, e);
        }
        for (Field field : inherited) {
            Object content = kryo.readClassAndObject(input);
            if (field.getDeclaringClass().isInstance(value)) { // readResolve may return anything
                BeanSerializer.set(field, value, content);
            }
        }
        return value;
    }
}
