package io.evenkeel.internal.codec;

import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.serializers.CollectionSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.JavaSerializer;
import com.esotericsoftware.kryo.kryo5.serializers.MapSerializer;
import java.io.Serializable;
import java.lang.reflect.Modifier;

/**
 * Reads Kryo values that have no format marker (see {@link KryoCodec}). Stored files depend on the choice of serializers here,
 * so it never changes. Confined to one thread at a time.
 */
final class LegacyKryo extends EngineKryo {
    LegacyKryo(CodecSettings settings) {
        super(settings);
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    public Serializer getDefaultSerializer(Class type) {
        Serializer<?> usual = super.getDefaultSerializer(type);
        boolean generic = usual.getClass() == CollectionSerializer.class || usual.getClass() == MapSerializer.class;
        boolean publicInJdk = ClassTraits.isOfJdk(type) && Modifier.isPublic(type.getModifiers());
        return !generic || publicInJdk ? usual : new JavaSerializer();
    }

    @Override
    @SuppressWarnings("rawtypes") // as Kryo declares it
    protected Serializer newDefaultSerializer(Class type) {
        boolean closed = ClassTraits.isOfJdk(type) || Throwable.class.isAssignableFrom(type);
        return closed && Serializable.class.isAssignableFrom(type)
                ? new JavaSerializer()
                : super.newDefaultSerializer(type);
    }

    @Override
    Serializer<?> closureSerializer() {
        return new JavaSerializer();
    }
}
