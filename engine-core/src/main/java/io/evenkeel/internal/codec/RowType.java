package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The schema of a batch: a tree whose leaves are its columns, in the order of the codec's encoding. It follows from the
 * codec alone, so the writer and the reader of a shuffle agree on it. Immutable.
 *
 * @param type a primitive type for numbers, and otherwise a class that all values have
 * @param codec null for a primitive component
 * @param columns the number of columns
 */
public record RowType(Kind kind, Class<?> type, @Nullable Codec<Object> codec, List<RowType> parts, int columns) {
    /** A wider record is one encoded column, because a batch would hold too few rows. */
    private static final int MOST_COLUMNS = 1_024;

    /** The type of {@link Long} values. */
    public static final RowType LONG = of(BoxedCodecs.longs());

    /** The kind of a node. */
    public enum Kind {
        /** A column of primitive values. */
        NUMBER,
        /** A column of dictionary ids, for strings and for values that cannot be split. */
        ENCODED,
        /** The columns of a {@link LogicalType}: its words, and for decimals the encoded values that do not fit. */
        LOGICAL,
        /** A null flag that is 1 where there is a value, followed by the columns of the value. */
        NULLABLE,
        /** The columns of a record's components, a bean's fields, a row's values, or the elements of a fixed-length array or list. */
        PARTS
    }

    /** Returns the type of a codec's values. */
    public static RowType of(Codec<Object> codec) {
        return of(codec, Object.class, new HashSet<>());
    }

    /** @param open the enclosing records; a recursive record is split only once */
    private static RowType of(Codec<Object> codec, Class<?> declared, Set<Codec<Object>> open) {
        if (codec instanceof NullableCodec nullable) {
            return nullable(of(nullable.ofValues(), declared, open));
        } else if (codec instanceof TupleCodec tuple) {
            List<RowType> parts = new ArrayList<>();
            for (Codec<Object> part : tuple.parts()) {
                parts.add(of(part, Object.class, open));
            }
            return ofParts(tuple.type(), codec, parts);
        } else if (codec instanceof RowCodec row
                && !row.parts().isEmpty()
                && open.stream().noneMatch(RowCodec.class::isInstance)) {
            Set<Codec<Object>> inRow = Set.of(codec); // A nested row is one encoded column.
            RowType all = ofParts(
                    Row.class,
                    codec,
                    row.parts().stream()
                            .map(part -> of(part, Object.class, inRow))
                            .toList());
            return all.columns() <= MOST_COLUMNS ? all : leaf(Kind.ENCODED, declared, codec);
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
                || (shape.hasPlainConstructor()
                        && shape.hasGeneratedEquals()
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

    /** Returns the type that also takes null. */
    public static RowType nullable(RowType value) {
        return new RowType(
                Kind.NULLABLE, Object.class, new NullableCodec(value.ownCodec()), List.of(value), 1 + value.columns());
    }

    /** Returns the type of key-value pairs. */
    public static RowType pair(RowType key, RowType value) {
        return ofParts(
                Pair.class, new TupleCodec(Pair.class, List.of(key.ownCodec(), value.ownCodec())), List.of(key, value));
    }

    /** Returns the type of arrays that have one element of each given type. */
    public static RowType tuple(List<RowType> elements) {
        List<Codec<Object>> codecs = elements.stream().map(RowType::ownCodec).toList();
        return ofParts(Object[].class, new TupleCodec(Object[].class, codecs), elements);
    }

    /** Returns the type of arrays of so many doubles. */
    public static RowType doubles(int length) {
        return of(new TupleCodec(double[].class, Collections.nCopies(length, BoxedCodecs.doubles())));
    }

    /** Returns whether it is a {@link #tuple}. */
    public boolean isTuple() {
        return kind == Kind.PARTS && type == Object[].class;
    }

    /** Returns the codec. It must not be a primitive component. */
    public Codec<Object> ownCodec() {
        return Objects.requireNonNull(codec);
    }

    /** Returns whether its values are immutable, so that rows may share an object. */
    public boolean isImmutable() {
        return codec instanceof EnumCodec
                || codec instanceof NoneCodec
                || (codec instanceof LeafCodec<?> && ConstantClasses.isValue(type));
    }

    /** Returns the schema, if the values are {@link Row}s. */
    public Optional<Schema> schema() {
        return codec instanceof RowCodec row ? Optional.of(row.schema()) : Optional.empty();
    }

    /** Returns whether the values are lists with a part for each element. */
    public boolean isList() {
        return kind == Kind.PARTS && type == List.class;
    }

    /** Returns whether the values are lists or {@link Row}s with a part for each element. Both are hashed as lists. */
    public boolean isListOrRow() {
        return isList() || (kind == Kind.PARTS && type == Row.class);
    }

    /** Returns whether the values are beans. They are stored in columns, but define their own equality. */
    public boolean isBean() {
        return kind == Kind.PARTS && !type.isRecord() && !type.isArray() && !isListOrRow();
    }

    /** Returns whether the values may contain objects of the application's classes other than records and enums. */
    public boolean mayHoldObjects() {
        if (kind == Kind.ENCODED) {
            return !(codec instanceof LeafCodec<?> || codec instanceof NoneCodec);
        }
        return schema().isEmpty() && (isBean() || parts.stream().anyMatch(RowType::mayHoldObjects));
    }

    /** Returns whether its codec may reject a value although each part fits its columns. */
    public boolean checksWholeValues() {
        return codec instanceof RecordCodec record && record.hasRequirement();
    }

    /** Returns the type of the values that are not null. */
    public RowType withoutNull() {
        return kind == Kind.NULLABLE ? parts.get(0) : this;
    }
}
