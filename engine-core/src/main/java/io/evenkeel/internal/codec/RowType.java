package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the values of a codec fall into columns: a tree whose leaves are the parts of an encoding, in their order there. It
 * follows from the codec alone, so writers and readers of one layout agree on it. Immutable.
 *
 * @param type a primitive type for numbers; else a class that all values have
 * @param codec null for a primitive component of a record
 * @param columns how many it has
 */
public record RowType(Kind kind, Class<?> type, @Nullable Codec<Object> codec, List<RowType> parts, int columns) {
    /** What has more stays encoded: the JVM does not compile the method that would put it together. */
    private static final int MOST_COLUMNS = 256;

    /** The type of {@link Long} values. */
    public static final RowType LONG = of(BoxedCodecs.longs());

    /** What a part is. */
    public enum Kind {
        /** A column of primitive values. */
        NUMBER,
        /** A column of values that can't be taken apart. */
        ENCODED,
        /** The columns of a {@link LogicalType}: its words, and for decimals the encoded values that do not fit. */
        LOGICAL,
        /** A column that tells whether there is a value, and the columns of that. */
        NULLABLE,
        /** The columns of a record's components, a flat bean's fields, or the elements of a fixed-length array. */
        PARTS
    }

    /** That of a codec. */
    public static RowType of(Codec<Object> codec) {
        return of(codec, Object.class, new HashSet<>());
    }

    /** @param open the records that this is a part of: one that contains itself is taken apart once */
    private static RowType of(Codec<Object> codec, Class<?> declared, Set<Codec<Object>> open) {
        if (codec instanceof NullableCodec nullable) {
            return nullable(of(nullable.ofValues(), declared, open));
        } else if (codec instanceof TupleCodec tuple) {
            List<RowType> parts = new ArrayList<>();
            for (Codec<Object> part : tuple.parts()) {
                parts.add(of(part, Object.class, open));
            }
            return ofParts(tuple.type(), codec, parts);
        } else if (codec instanceof RecordCodec record && hasColumns(record.shape()) && open.add(codec)) {
            List<RowType> parts = new ArrayList<>();
            for (RecordCodec.Part part : record.parts()) {
                Class<?> type = part.component().type();
                parts.add(part.codec() == null ? leaf(Kind.NUMBER, type, null) : of(part.codec(), type, open));
            }
            open.remove(codec);
            RowType all = ofParts(record.shape().type(), codec, parts);
            return all.columns() <= MOST_COLUMNS ? all : leaf(Kind.ENCODED, declared, codec);
        }
        Class<?> type = codec instanceof LeafCodec<?> leaf
                ? leaf.type()
                : codec instanceof EnumCodec constants ? constants.type() : declared;
        boolean isExact = codec instanceof LeafCodec<?> || codec instanceof EnumCodec;
        if (isExact && LogicalType.of(type).isPresent()) {
            return logical(LogicalType.of(type).get(), codec);
        }
        Class<?> number = MethodType.methodType(type).unwrap().returnType();
        return codec instanceof LeafCodec<?> && number.isPrimitive()
                ? leaf(Kind.NUMBER, number, codec)
                : leaf(Kind.ENCODED, type, codec);
    }

    private static RowType logical(LogicalType type, Codec<Object> codec) {
        List<RowType> parts = new ArrayList<>();
        type.words().forEach(word -> parts.add(leaf(Kind.NUMBER, word, null)));
        if (type.hasOverflow()) {
            parts.add(leaf(Kind.ENCODED, type.type(), codec));
        }
        return new RowType(Kind.LOGICAL, type.type(), codec, List.copyOf(parts), parts.size());
    }

    private static boolean hasColumns(RecordShape shape) {
        return !shape.type().isRecord()
                || (shape.compilersConstructor()
                        && shape.compilersEquality()
                        && !shape.components().isEmpty());
    }

    private static RowType leaf(Kind kind, Class<?> type, @Nullable Codec<Object> codec) {
        return new RowType(kind, type, codec, List.of(), 1);
    }

    private static RowType ofParts(Class<?> type, @Nullable Codec<Object> codec, List<RowType> parts) {
        int columns = 0;
        for (RowType part : parts) {
            columns += part.columns();
        }
        return new RowType(Kind.PARTS, type, codec, List.copyOf(parts), columns);
    }

    /** The values of another one, or null. */
    public static RowType nullable(RowType value) {
        return new RowType(
                Kind.NULLABLE, Object.class, new NullableCodec(value.ownCodec()), List.of(value), 1 + value.columns());
    }

    /** Pairs of the values of two. */
    public static RowType pair(RowType key, RowType value) {
        return ofParts(
                Pair.class, new TupleCodec(Pair.class, List.of(key.ownCodec(), value.ownCodec())), List.of(key, value));
    }

    /** The codec of what is an object. */
    public Codec<Object> ownCodec() {
        return Objects.requireNonNull(codec);
    }

    /** Whether its values never change, so that rows may share one. */
    public boolean isImmutable() {
        return codec instanceof EnumCodec || (codec instanceof LeafCodec<?> && ConstantClasses.isValue(type));
    }

    /** Returns whether the values are beans. They are stored in columns, but are mutable and define their own equality. */
    public boolean isBean() {
        return kind == Kind.PARTS && !type.isRecord() && !type.isArray();
    }

    /** That of the values which are not null. */
    public RowType withoutNull() {
        return kind == Kind.NULLABLE ? parts.get(0) : this;
    }
}
