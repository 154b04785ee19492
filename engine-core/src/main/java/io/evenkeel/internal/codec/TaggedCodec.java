package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.record.Detachable;
import org.jspecify.annotations.Nullable;

/**
 * The codec that accepts any value, including null: a reference to the codec of the value's class, then the value.
 * The values of a group are written as a list. Thread-safe.
 *
 * <p>Never canonical: it also accepts values whose own codecs are not, and its descriptor does not identify them.
 *
 * <pre>
 * reference: 0                          null, and no value follows
 *            1 to 62                    a built-in codec, by its {@link Codec#number}
 *            63                         the tagged codec itself
 *            64, string                 a codec by its descriptor
 * </pre>
 */
final class TaggedCodec implements Codec<Object> {

    static final String DESCRIPTOR = "tagged";

    private static final int NULL = 0;
    static final int ITSELF = 63;
    private static final int BY_DESCRIPTOR = 64;

    private final CodecRegistry registry;
    private final DescriptorCache descriptors;

    TaggedCodec(CodecRegistry registry) {
        this.registry = registry;
        this.descriptors = new DescriptorCache(registry);
    }

    void writeReference(Codec<Object> codec, ByteWriter out) {
        if (codec == this) {
            out.writeByte(ITSELF);
        } else if (codec.number() > 0) {
            out.writeByte(codec.number());
        } else {
            out.writeByte(BY_DESCRIPTOR);
            descriptors.write(codec, out);
        }
    }

    Codec<Object> readReference(ByteReader in) {
        return referenced(in.readByte(), in);
    }

    private Codec<Object> referenced(int tag, ByteReader in) {
        return switch (tag) {
            case ITSELF -> this;
            case BY_DESCRIPTOR -> descriptors.read(in);
            default -> registry.withNumber(tag);
        };
    }

    @Override
    public String descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public boolean accepts(@Nullable Object value) {
        return true;
    }

    @Override
    public void write(@Nullable Object value, ByteWriter out) {
        if (value == null) {
            out.writeByte(NULL);
            return;
        } else if (value instanceof Detachable group) {
            write(group.detached(), out);
            return;
        }
        Codec<Object> codec = registry.forInstance(value);
        writeReference(codec, out);
        try {
            codec.write(value, out);
        } catch (StackOverflowError e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "a value of " + value.getClass().getName()
                            + " contains itself or is nested too deeply to be encoded",
                    e);
        }
    }

    @Override
    @SuppressWarnings("NullAway") // null is a value of this codec, which generics can't express
    public Object read(ByteReader in) {
        int tag = in.readByte();
        return tag == NULL ? null : referenced(tag, in).read(in);
    }

    @Override
    public void skip(ByteReader in) {
        int tag = in.readByte();
        if (tag != NULL) {
            referenced(tag, in).skip(in);
        }
    }

    @Override
    public boolean canonical() {
        return false;
    }
}
