package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

    /** Computed on first use, when the codecs of nested records are linked too. */
    private volatile int @Nullable [] inferred;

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
            known = RecordBytes.of(shape, parts, isForFiles);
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
     * Returns the indexes of the components whose codecs can be inferred from a value. First come those that may be of any
     * class. For batches, the declared records follow that have such components themselves.
     */
    int[] inferredParts(boolean isForBatches) {
        int[] all = inferred;
        if (all == null) {
            all = IntStream.concat(indexes(RecordCodec::isOpen), indexes(part -> hasOpenParts(part, new HashSet<>())))
                    .toArray();
            inferred = all;
        }
        int count = all.length;
        while (!isForBatches && count > 0 && !isOpen(parts.get(all[count - 1]))) {
            count--;
        }
        return count == all.length ? all : Arrays.copyOf(all, count);
    }

    private IntStream indexes(Predicate<Part> condition) {
        return IntStream.range(0, parts.size()).filter(i -> condition.test(parts.get(i)));
    }

    /** Returns whether a component is a record with an open component at any depth, and without a recursive one. */
    private static boolean hasOpenParts(Part part, Set<RecordCodec> seen) {
        RecordCodec nested = declaredRecord(part);
        return nested != null
                && !nested.isRecursive(new HashSet<>())
                && seen.add(nested)
                && nested.parts.stream().anyMatch(inner -> isOpen(inner) || hasOpenParts(inner, seen));
    }

    private boolean isRecursive(Set<RecordCodec> enclosing) {
        if (!enclosing.add(this)) {
            return true;
        }
        boolean isRecursive = parts.stream()
                .map(RecordCodec::declaredRecord)
                .anyMatch(nested -> nested != null && nested.isRecursive(enclosing));
        enclosing.remove(this);
        return isRecursive;
    }

    /** Returns the codec of a component that is declared as a record; otherwise null. */
    static @Nullable RecordCodec declaredRecord(Part part) {
        return part.codec() instanceof NullableCodec nullable && nullable.ofValues() instanceof RecordCodec nested
                ? nested
                : null;
    }

    /** Returns a copy of this codec in which the first {@link #inferredParts} use the given codecs. */
    RecordCodec narrowed(List<Codec<Object>> chosen, String narrowedDescriptor) {
        RecordCodec narrowed = new RecordCodec(shape, narrowedDescriptor, isForFiles);
        List<Part> replaced = new ArrayList<>(parts);
        int[] indexes = inferredParts(true);
        for (int i = 0; i < chosen.size(); i++) {
            replaced.set(indexes[i], new Part(parts.get(indexes[i]).component(), chosen.get(i), true));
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
