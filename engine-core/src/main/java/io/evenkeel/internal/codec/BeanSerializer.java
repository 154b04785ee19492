package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import com.esotericsoftware.kryo.kryo5.serializers.FieldSerializer;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * Writes all non-transient fields of a class, including the outer instance and the captured variables of an inner class, which
 * Kryo skips by default. Confined to the thread of its Kryo.
 */
final class BeanSerializer<T> extends FieldSerializer<T> {

    BeanSerializer(Kryo kryo, Class<?> type) {
        super(kryo, type, withSyntheticFields());
    }

    private static FieldSerializerConfig withSyntheticFields() {
        FieldSerializerConfig config = new FieldSerializerConfig();
        config.setIgnoreSyntheticFields(false);
        return config;
    }

    @Override
    protected void initializeCachedFields() {
        CachedField[] fields = getFields();
        for (int i = 0; i < fields.length; i++) {
            Field field = fields[i].getField();
            if (Modifier.isPublic(field.getModifiers())
                    && !Modifier.isPublic(field.getDeclaringClass().getModifiers())
                    && field.getDeclaringClass() != getType()) {
                fields[i] = new InheritedField(getKryo(), field);
            }
        }
        Arrays.sort(fields, Comparator.comparing(CachedField::getField, ClassTraits.FILL_ORDER));
    }

    /** A public field of a non-public superclass, which Kryo's generated accessors are not allowed to reach. */
    private static final class InheritedField extends CachedField {

        private final Kryo kryo;

        InheritedField(Kryo kryo, Field field) {
            super(field);
            this.kryo = kryo;
        }

        @Override
        public void write(Output output, Object object) {
            kryo.writeClassAndObject(output, get(getField(), object));
        }

        @Override
        public void read(Input input, Object object) {
            set(getField(), object, kryo.readClassAndObject(input));
        }

        @Override
        public void copy(Object original, Object copy) {
            set(getField(), copy, kryo.copy(get(getField(), original)));
        }
    }

    static @Nullable Object get(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }

    static void set(Field field, Object object, @Nullable Object value) {
        try {
            field.set(object, value);
        } catch (IllegalAccessException e) {
            throw new KryoException(e);
        }
    }
}
