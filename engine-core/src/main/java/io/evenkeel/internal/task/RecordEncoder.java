package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.RecordLayout;
import io.evenkeel.internal.codec.StructuralEquality;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how keys and values are written: by the codec of the first one's class, and from the first on that this codec
 * does not take by the one that takes anything. Where keys are compared, null only makes it a codec that takes
 * null, too. So a task changes its layout a few times at most, and never goes back to one.
 *
 * <p>Confined to the task's thread.
 */
final class RecordEncoder {

    private final CodecRegistry codecs;
    private final boolean checkKeys;
    private @Nullable Codec<Object> keyCodec;
    private @Nullable Codec<Object> valueCodec;
    private @Nullable Codec<Object> firstOfValues;

    /**
     * @param keyless whether records have no key
     * @param checkKeys whether keys are compared, so that a class without equality is refused
     */
    RecordEncoder(CodecRegistry codecs, boolean keyless, boolean checkKeys) {
        this.codecs = codecs;
        this.checkKeys = checkKeys;
        this.keyCodec = keyless ? codecs.none() : null;
    }

    /** Values are written by this codec as long as it takes them. */
    void prefer(Codec<Object> ofValues) {
        firstOfValues = ofValues;
    }

    /** Whether no record was adopted yet. */
    boolean isFresh() {
        return valueCodec == null;
    }

    /** Whether the present layout takes this record. */
    boolean fits(@Nullable Object key, @Nullable Object value) {
        return keyCodec != null && valueCodec != null && keyCodec.accepts(key) && valueCodec.accepts(value);
    }

    /** Changes the layout so that it takes this record. */
    RecordLayout adopt(@Nullable Object key, @Nullable Object value) {
        Codec<Object> adoptedKey = adopted(keyCodec, key);
        if (checkKeys && adoptedKey != keyCodec) {
            StructuralEquality.check(key);
            StructuralEquality.checkCopy(key, adoptedKey);
        }
        Codec<Object> adoptedValue = adopted(valueCodec == null ? firstOfValues : valueCodec, value);
        keyCodec = adoptedKey;
        valueCodec = adoptedValue;
        return new RecordLayout(adoptedKey.descriptor(), adoptedValue.descriptor());
    }

    private Codec<Object> adopted(@Nullable Codec<Object> present, @Nullable Object value) {
        if (checkKeys) {
            return codecs.widened(present, value);
        } else if (present == null) {
            return codecs.forValue(value);
        }
        return present.accepts(value) ? present : codecs.tagged();
    }

    Codec<Object> keyCodec() {
        return chosen(keyCodec);
    }

    Codec<Object> valueCodec() {
        return chosen(valueCodec);
    }

    private static Codec<Object> chosen(@Nullable Codec<Object> codec) {
        if (codec == null) {
            throw new IllegalStateException("no record was adopted yet");
        }
        return codec;
    }

    /** Appends the key of a record that {@link #fits}. */
    @SuppressWarnings("NullAway") // a codec that accepts null writes null
    void writeKey(@Nullable Object key, ByteWriter out) {
        chosen(keyCodec).write(key, out);
    }

    /** Appends the value of a record that {@link #fits}. */
    @SuppressWarnings("NullAway") // a codec that accepts null writes null
    void writeValue(@Nullable Object value, ByteWriter out) {
        chosen(valueCodec).write(value, out);
    }
}
