package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Writes a value as an array of parts, from which a function builds it again. Immutable. */
final class PartsSerializer<T> extends Serializer<T> {

    private final Function<T, Object[]> split;
    private final Function<Object[], T> build;

    /** Parts may be null. */
    PartsSerializer(Function<T, Object[]> split, Function<Object[], T> build) {
        this.split = split;
        this.build = build;
    }

    /** Reads the fields of a record; Kryo's own serializer calls the accessors, which may be overridden. */
    static PartsSerializer<Object> ofRecord(RecordShape shape) {
        List<RecordShape.Component> components = shape.components();
        MethodHandle constructor = RecordConstructors.checked(shape)
                .asType(MethodType.genericMethodType(components.size()))
                .asSpreader(Object[].class, components.size());
        return new PartsSerializer<>(
                value -> {
                    Object[] parts = new Object[components.size()];
                    Arrays.setAll(parts, i -> components.get(i).valueOf(value));
                    return parts;
                },
                parts -> {
                    try {
                        return (Object) constructor.invokeExact(parts);
                    } catch (RuntimeException | Error e) {
                        throw e;
                    } catch (Throwable e) {
                        throw new KryoException(e);
                    }
                });
    }

    @Override
    public void write(Kryo kryo, Output output, T value) {
        Object[] parts = split.apply(value);
        output.writeVarInt(parts.length, true);
        LosslessKryo lossless = (LosslessKryo) kryo;
        lossless.writeContents(value, () -> {
            for (Object part : parts) {
                if (value instanceof Record) {
                    kryo.writeClassAndObject(output, part);
                } else {
                    lossless.writeUnregistered(output, part);
                }
            }
        });
    }

    @Override
    public T read(Kryo kryo, Input input, Class<? extends T> type) {
        Object[] parts = new Object[input.readVarInt(true)];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = kryo.readClassAndObject(input);
        }
        return build.apply(parts);
    }
}
