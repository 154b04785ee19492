package io.evenkeel.internal.codegen;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An expression that builds a row object from numbered columns: a tree of records and arrays whose leaves are column
 * references. A {@code RowType} is the schema of a batch and has one column per leaf. A form is a projection over such
 * columns: it may use one several times or not at all, so a function that only rearranges its input just changes the
 * form. Immutable.
 */
public sealed interface RowForm extends InputShape {

    @Override
    default @Nullable RowForm part(String accessor) {
        return null;
    }

    @Override
    default boolean isNullable() {
        return false;
    }

    /** Returns the form of a part of a function's input, or null if it has no columns of its own. */
    @Override
    default @Nullable RowForm find(Value.Input input) {
        return (RowForm) InputShape.super.find(input);
    }

    /** Returns the forms that it is made of; none for a column. */
    default List<? extends RowForm> parts() {
        return List.of();
    }

    @Override
    default List<?> keyParts() {
        return List.of(valueType(), parts());
    }

    private void forEachColumn(Consumer<Column> action) {
        if (this instanceof Column column) {
            action.accept(column);
        }
        for (RowForm part : parts()) {
            part.forEachColumn(action);
        }
    }

    /** Adds the columns that hold these parts of a row. */
    default void addColumns(PartsRead read, BitSet all) {
        if (read.isAll() || this instanceof Column || this instanceof Logical) {
            all.or(columns());
        } else if (this instanceof OrNull) {
            parts().forEach(part -> part.addColumns(read, all));
        } else {
            read.parts().forEach((accessor, ofPart) -> {
                RowForm part = part(accessor);
                if (part == null) {
                    all.or(columns());
                } else {
                    part.addColumns(ofPart, all);
                }
            });
        }
    }

    /** Returns the form in which the parts of records, beans and {@code Row}s that are not read are {@link Unread}. */
    default RowForm only(PartsRead read) {
        if (read.isAll() || read.parts().keySet().stream().anyMatch(accessor -> part(accessor) == null)) {
            return this;
        } else if (this instanceof OrNull nullable) {
            return new OrNull(nullable.number(), nullable.form().only(read));
        } else if (this instanceof Struct struct) {
            List<String> accessors = PartsRead.accessors(valueType());
            List<RowForm> kept = new ArrayList<>();
            for (RowForm part : struct.parts()) {
                PartsRead ofPart = read.parts().get(accessors.get(kept.size()));
                kept.add(ofPart == null ? new Unread() : part.only(ofPart));
            }
            return new Struct(struct.shape(), kept);
        } else if (this instanceof Elements row && row.schema() != null) {
            List<RowForm> wanted =
                    read.parts().keySet().stream().map(this::part).toList();
            return new Elements(
                    row.type(),
                    row.parts().stream()
                            .map(part -> wanted.contains(part) ? part : new Unread())
                            .toList(),
                    row.schema());
        }
        return this;
    }

    /** Returns the numbers of the columns that it uses. */
    default BitSet columns() {
        BitSet all = new BitSet();
        forEachColumn(column -> all.set(column.number()));
        return all;
    }

    /** Returns whether reading some of its columns creates objects other than records and boxes. */
    default boolean createsObjects(BitSet read) {
        if (this instanceof Column column) {
            return read.get(column.number()) && !column.type().isPrimitive();
        } else if (this instanceof Logical logical) {
            return read.get(logical.first());
        }
        return parts().stream().anyMatch(part -> part.createsObjects(read));
    }

    /** Returns whether one of some columns holds scanned {@linkplain #elementType lists} or {@linkplain #mapValueType maps}. */
    default boolean hasScannedCollection(BitSet read) {
        return this instanceof Column column
                ? read.get(column.number()) && column.childType() != null
                : parts().stream().anyMatch(part -> part.hasScannedCollection(read));
    }

    /** Returns the type of each column by its number; null for those that are not used. */
    default Class<?>[] types() {
        Class<?>[] all = new Class<?>[columns().length()];
        forEachColumn(column -> all[column.number()] = column.type());
        return all;
    }

    /** Returns whether one of some columns has a type. */
    default boolean hasType(BitSet columns, Class<?> type) {
        Class<?>[] types = types();
        return columns.stream().anyMatch(column -> types[column] == type);
    }

    /** Returns the classes of the records and beans that it creates. */
    default List<RecordShape> shapes() {
        List<RecordShape> all = new ArrayList<>();
        if (this instanceof Struct struct) {
            all.add(struct.shape());
        }
        for (RowForm part : parts()) {
            all.addAll(part.shapes());
        }
        return all;
    }

    /** Returns the beans that it creates. Each evaluation creates new ones, so a change to one of them is lost. */
    default Stream<RowForm> beans() {
        Stream<RowForm> inParts = parts().stream().flatMap(RowForm::beans);
        return this instanceof Struct && isBean() ? Stream.concat(Stream.of(this), inParts) : inParts;
    }

    /** Returns the same form with {@code by} added to all column numbers. */
    RowForm moved(int by);

    /**
     * The value in a column. A number is boxed where an object is expected.
     *
     * @param childType the class of the elements of scanned lists, or of the values of scanned maps; otherwise null
     */
    record Column(int number, Class<?> type, @Nullable Class<?> childType) implements RowForm {

        /** Returns the form of values that are no scanned lists or maps. */
        public Column(int number, Class<?> type) {
            this(number, type, null);
        }

        @Override
        public Class<?> valueType() {
            return type;
        }

        @Override
        public @Nullable Class<?> elementType() {
            return type == List.class ? childType : null;
        }

        @Override
        public @Nullable Class<?> mapValueType() {
            return type == Map.class ? childType : null;
        }

        @Override
        public boolean isNullable() {
            return !type.isPrimitive();
        }

        @Override
        public Column moved(int by) {
            return new Column(number + by, type, childType);
        }
    }

    /**
     * Returns the form of a column of a declared type that may hold null. Numbers and logical types are stored as words.
     *
     * @param next supplies the numbers of its columns
     */
    static RowForm ofDeclared(Class<?> type, IntSupplier next) {
        Class<?> unboxed = Primitives.unbox(type);
        Optional<LogicalType> logical = LogicalType.of(type);
        if (logical.isPresent()) {
            Logical value = Logical.of(logical.get(), next);
            return new OrNull(next.getAsInt(), value);
        }
        boolean isBox = unboxed != type && unboxed != void.class;
        Column value = new Column(next.getAsInt(), isBox ? unboxed : type);
        return isBox ? new OrNull(next.getAsInt(), value) : value;
    }

    /** A value of a logical type. Its columns are the words, followed by the overflow column if the type has one. */
    record Logical(LogicalType type, List<Column> parts) implements RowForm {

        /** Returns the form over the columns that a supplier numbers. */
        public static Logical of(LogicalType type, IntSupplier next) {
            List<Column> parts = new ArrayList<>();
            type.words().forEach(word -> parts.add(new Column(next.getAsInt(), word)));
            if (type.hasOverflow()) {
                parts.add(new Column(next.getAsInt(), type.type()));
            }
            return new Logical(type, List.copyOf(parts));
        }

        /** Returns the column of the first word. */
        public int first() {
            return parts.get(0).number();
        }

        /** Returns the column of the second word, or -1. */
        public int second() {
            return type.words().size() > 1 ? parts.get(1).number() : -1;
        }

        /** Returns the column of the values that do not fit, or -1. */
        public int overflow() {
            return type.hasOverflow() ? parts.get(parts.size() - 1).number() : -1;
        }

        @Override
        public Class<?> valueType() {
            return type.type();
        }

        @Override
        public Logical moved(int by) {
            return new Logical(type, parts.stream().map(part -> part.moved(by)).toList());
        }
    }

    /** A record whose constructor only assigns its components, or a bean. */
    record Struct(RecordShape shape, List<RowForm> parts) implements RowForm {

        /** Copies the list. */
        public Struct {
            parts = List.copyOf(parts);
        }

        /** Returns the form that has one column per component, in their order. */
        public static Struct of(RecordShape shape) {
            List<RowForm> columns = new ArrayList<>();
            for (int i = 0; i < shape.components().size(); i++) {
                columns.add(new Column(i, shape.components().get(i).type()));
            }
            return new Struct(shape, columns);
        }

        /** Returns whether it is of a row class whose properties are proven to be the values of its parts. */
        public boolean hasPlainProperties() {
            Class<?> type = shape.type();
            return (RecordShape.isPlain(type) || RecordShape.isPlainBean(type))
                    && RowClass.isRowClass(type)
                    && RowClass.of(type).properties().stream().allMatch(Property::hasPlainGetter);
        }

        public static Struct pair(RowForm key, RowForm value) {
            return new Struct(RecordShape.of(Pair.class), List.of(key, value));
        }

        @Override
        public Struct moved(int by) {
            return new Struct(shape, parts.stream().map(part -> part.moved(by)).toList());
        }

        @Override
        public boolean isBean() {
            return !shape.type().isRecord();
        }

        @Override
        public Class<?> valueType() {
            return shape.type();
        }

        @Override
        public @Nullable RowForm part(String accessor) {
            int component = PartsRead.accessors(shape.type()).indexOf(accessor);
            if (component < 0) {
                return accessor.equals(PartsRead.exactClass(shape.type())) ? new Unread() : null;
            }
            return parts.get(component);
        }
    }

    /**
     * An array of a fixed length, of doubles or of objects, a list of {@code List.of}, or the values of a {@code Row}.
     *
     * @param schema that of the row; otherwise null
     */
    record Elements(
            Class<?> type, List<RowForm> parts, @Nullable Schema schema) implements RowForm {

        /** Returns the form of an array or a list. */
        public Elements(Class<?> type, List<RowForm> parts) {
            this(type, parts, null);
        }

        /** Copies the list. */
        public Elements {
            parts = List.copyOf(parts);
        }

        @Override
        public Class<?> valueType() {
            return type;
        }

        @Override
        public @Nullable RowForm part(String accessor) {
            Schema columns = schema;
            if (columns != null && accessor.equals(PartsRead.exactClass(Row.class))) {
                return new Unread();
            } else if (columns != null) {
                return PartsRead.columnOf(accessor)
                        .filter(columns::has)
                        .map(name -> parts.get(columns.indexOf(name)))
                        .orElse(null);
            }
            for (int i = 0; i < parts.size(); i++) {
                if (PartsRead.element(i).equals(accessor)) {
                    return parts.get(i);
                }
            }
            return null;
        }

        /** Only the engine's own functions get an array of objects from columns. */
        @Override
        public boolean isUnchangingArray() {
            return type == Object[].class;
        }

        @Override
        public int arrayLength() {
            return isUnchangingArray() ? parts.size() : -1;
        }

        @Override
        public boolean hasTypedColumn(String name) {
            return schema != null
                    && schema.has(name)
                    && SchemaRowCode.hasType(parts.get(schema.indexOf(name)), schema.typeOf(name));
        }

        @Override
        public Elements moved(int by) {
            return new Elements(type, parts.stream().map(part -> part.moved(by)).toList(), schema);
        }
    }

    /** A value that is null where the column {@code number} is 0. */
    record OrNull(int number, RowForm form) implements RowForm {
        @Override
        public List<RowForm> parts() {
            return List.of(new Column(number, boolean.class), form);
        }

        @Override
        public Class<?> valueType() {
            return Primitives.box(form.valueType());
        }

        @Override
        public boolean isNullable() {
            return true;
        }

        @Override
        public @Nullable RowForm part(String accessor) {
            return form.part(accessor);
        }

        @Override
        public boolean hasTypedColumn(String name) {
            return form.hasTypedColumn(name);
        }

        @Override
        public @Nullable Schema schema() {
            return form.schema();
        }

        @Override
        public OrNull moved(int by) {
            return new OrNull(number + by, form.moved(by));
        }

        @Override
        public boolean isBean() {
            return form.isBean();
        }
    }

    /** An {@code Optional}, which is empty where its content is null. */
    record OptionalOf(RowForm content) implements RowForm {
        @Override
        public List<RowForm> parts() {
            return List.of(content);
        }

        @Override
        public Class<?> valueType() {
            return Optional.class;
        }

        @Override
        public @Nullable RowForm part(String accessor) {
            return accessor.equals(PartsRead.CONTENT) ? content : null;
        }

        @Override
        public OptionalOf moved(int by) {
            return new OptionalOf(content.moved(by));
        }
    }

    /** A part that no function reads. It is null or 0. */
    record Unread() implements RowForm {

        @Override
        public Class<?> valueType() {
            return Object.class;
        }

        @Override
        public boolean isNullable() {
            return true;
        }

        @Override
        public Unread moved(int by) {
            return this;
        }
    }
}
