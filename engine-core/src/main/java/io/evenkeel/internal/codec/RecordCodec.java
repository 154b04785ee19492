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
 * The codec of one record class: its components, one after the other. A primitive component is written as {@link
 * Primitives} says, one of a final class by the codec of that class, any other by a codec that the first value chose
 * (see {@link #narrowed}) or by the tagged codec.
 *
 * <p>Values are read from fields and built by the canonical constructor, by {@link RecordBytes}: nothing is boxed on the way.
 *
 * <p>Immutable once {@link #link} was called; a record that contains itself needs the codec before its parts are there.
 */
final class RecordCodec implements Codec<Object> {

    private final RecordShape shape;
    private final String descriptor;
    private final boolean isForFiles;

    /** Rejects a record before it is stored if reading would change it; null where that can't happen or reading fails. */
    private final @Nullable MethodHandle trial;

    private List<Part> parts = List.of();

    /** The parts whose codec was chosen by a value: only they may not take another one. */
    private Part[] chosen = {};

    private Skip[] skips = {};

    /** Made when the first record is written or read. */
    private volatile @Nullable RecordBytes bytes;

    private boolean canonical;

    /** What a value must satisfy besides having parts that their codecs accept; null if nothing. */
    private @Nullable Predicate<Object> requirement;

    /**
     * How one component is encoded.
     *
     * @param component which
     * @param codec writes it; null for a primitive
     * @param chosen whether the codec was chosen by a value, so that later values may not fit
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
     * A stretch of an encoding.
     *
     * @param width bytes of primitives
     * @param codec what skips the part behind them; null at the end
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
        this.trial = isForFiles && !shape.compilersConstructor() ? RecordConstructors.trial(shape) : null;
        this.shape = shape;
        this.descriptor = descriptor;
        this.canonical = shape.compilersEquality();
    }

    /** Says how the components are encoded; called once, before anything else. */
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

    /** Finds out again whether the codec is canonical; returns whether that changed. */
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
     * The same codec with those components narrowed that may be of any class: to codecs given by the caller, in the order
     * of these components.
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

    /** Whether values of a component may be of any class, so that a codec can be chosen for it. */
    static boolean isOpen(Part part) {
        return part.codec() instanceof TaggedCodec;
    }
}
