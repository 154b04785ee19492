package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The codec of one record class: its components in order. A primitive component is encoded as in {@link
 * Primitives}, one of a final class by the codec of that class, and any other by a codec inferred from the first value
 * (see {@link #narrowed}) or by the tagged codec.
 *
 * <p>{@link RecordBytes} reads the fields and calls the canonical constructor, without boxing.
 *
 * <p>Immutable after {@link #link}; a recursive record needs the codec before its parts exist.
 */
final class RecordCodec implements Codec<Object> {

    private final RecordShape shape;
    private final String descriptor;
    private final boolean isForFiles;

    /** Rejects a record before it is stored if reading would change it; null if that can't happen or reading fails. */
    private final @Nullable MethodHandle trial;

    private List<Part> parts = List.of();

    /** The parts whose codec was inferred from a value: only these can reject another value. */
    private Part[] chosen = {};

    private Skip[] skips = {};

    /** Generated when the first record is written or read. */
    private volatile @Nullable RecordBytes bytes;

    private boolean canonical;

    /** A predicate that a value must satisfy in addition to its codecs accepting its parts; null if there is none. */
    private @Nullable Predicate<Object> requirement;

    /**
     * The encoding of one component.
     *
     * @param component the record component
     * @param codec its codec; null for a primitive
     * @param chosen whether the codec was inferred from a value, so that later values may not fit
     */
    record Part(RecordShape.Component component, @Nullable Codec<Object> codec, boolean chosen) {

        boolean canonical() {
            return codec == null
                    ? component.type() != double.class && component.type() != float.class
                    : codec.canonical();
        }

        boolean accepts(Object owner) {
            return codec == null || codec.accepts(component.valueOf(owner));
        }
    }

    /**
     * A section of an encoding.
     *
     * @param width the number of bytes of primitives
     * @param codec skips the part after them; null at the end
     */
    private record Skip(int width, @Nullable Codec<Object> codec) {

        static Skip[] of(List<Part> parts) {
            List<Skip> skips = new ArrayList<>();
            int width = parts.isEmpty() ? 1 : 0;
            for (Part part : parts) {
                if (part.codec() == null) {
                    width += Primitives.width(part.component().type());
                } else {
                    skips.add(new Skip(width, part.codec()));
                    width = 0;
                }
            }
            skips.add(new Skip(width, null));
            return skips.toArray(Skip[]::new);
        }
    }

    /** @param isForFiles see {@link CodecRegistry#forFiles} */
    RecordCodec(RecordShape shape, String descriptor, boolean isForFiles) {
        this.isForFiles = isForFiles;
        this.trial = isForFiles && !shape.hasPlainConstructor() ? RecordConstructors.trial(shape) : null;
        this.shape = shape;
        this.descriptor = descriptor;
        this.canonical = shape.hasGeneratedEquals();
    }

    /** Sets the encodings of the components; called once, before anything else. */
    void link(List<Part> linked) {
        parts = List.copyOf(linked);
        chosen = parts.stream().filter(Part::chosen).toArray(Part[]::new);
        skips = Skip.of(parts);
    }

    /** Narrows the accepted values; called at most once, after {@link #link}. */
    void require(Predicate<Object> condition) {
        requirement = condition;
    }

    boolean hasRequirement() {
        return requirement != null;
    }

    RecordShape shape() {
        return shape;
    }

    List<Part> parts() {
        return parts;
    }

    /** Recomputes whether the codec is canonical; returns whether that changed. */
    boolean settleCanonical() {
        boolean before = canonical;
        canonical = canonical && parts.stream().allMatch(Part::canonical);
        return canonical != before;
    }

    private RecordBytes bytes() {
        RecordBytes known = bytes;
        if (known == null) {
            known = RecordBytes.of(
                    shape, parts, isForFiles ? RecordConstructors.lenient(shape) : RecordConstructors.checked(shape));
            bytes = known;
        }
        return known;
    }

    @Override
    public String descriptor() {
        return descriptor;
    }

    @Override
    public boolean accepts(@Nullable Object value) {
        if (value == null || value.getClass() != shape.type()) {
            return false;
        }
        for (Part part : chosen) {
            if (!part.accepts(value)) {
                return false;
            }
        }
        return requirement == null || requirement.test(value);
    }

    @Override
    public void write(Object value, ByteWriter out) {
        if (parts.isEmpty()) {
            out.writeByte(0);
            return;
        }
        if (trial != null) {
            try {
                trial.invokeExact(value);
            } catch (EngineException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw refused(e);
            }
        }
        try {
            bytes().write(value, out);
        } catch (StackOverflowError e) {
            throw new EngineException(
                    ErrorCode.VALUE_NOT_SERIALIZABLE,
                    "a value of " + shape.type().getName() + " is nested too deeply to be encoded",
                    e);
        }
    }

    @Override
    public Object read(ByteReader in) {
        try {
            if (parts.isEmpty()) {
                in.readByte();
            }
            return bytes().read(in);
        } catch (EngineException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw refused(e);
        }
    }

    private EngineException refused(Throwable e) {
        return new EngineException(
                ErrorCode.VALUE_NOT_SERIALIZABLE,
                "the constructor of " + (shape.type().isRecord() ? "record " : "")
                        + shape.type().getName() + " rejects the components of a stored value: "
                        + Thrown.textOf(e),
                e);
    }

    @Override
    public void skip(ByteReader in) {
        for (Skip skip : skips) {
            in.skip(skip.width());
            if (skip.codec() != null) {
                skip.codec().skip(in);
            }
        }
    }

    @Override
    public boolean canonical() {
        return canonical;
    }

    /**
     * Returns a copy of this codec in which the components that may be of any class use the given codecs, in component
     * order.
     */
    RecordCodec narrowed(List<Codec<Object>> chosen, String narrowedDescriptor) {
        RecordCodec narrowed = new RecordCodec(shape, narrowedDescriptor, isForFiles);
        List<Part> replaced = new ArrayList<>();
        int next = 0;
        for (Part part : parts) {
            replaced.add(isOpen(part) ? new Part(part.component(), chosen.get(next++), true) : part);
        }
        narrowed.link(replaced);
        narrowed.settleCanonical();
        return narrowed;
    }

    /** Returns whether values of a component may be of any class, so that a codec can be chosen for it. */
    static boolean isOpen(Part part) {
        return part.codec() instanceof TaggedCodec;
    }
}
