package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.MapEntries;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.internal.record.TypeMapping;
import io.evenkeel.internal.record.ValueType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The mapping of a reader's rows to columns. Records, beans and rows with a schema are split, also when they are
 * nested; numbers and logical types become words; lists of all these have child vectors, and so have maps from
 * strings to single values; any other value is one column.
 * An {@code Optional} has the layout of its content, and only the form of its row creates it. Immutable.
 *
 * @param form creates the value, which is null where a nested row is absent
 * @param component the position of the value in its row; null for the row itself, for elements and for the columns of a
 *     schema
 * @param properties the layouts of a row's properties, in their order; empty for a value that is not split
 * @param elements the layout of the child vectors of a list or map, which have column numbers of their own; null for other
 *     values
 * @param isScalar whether the value is a single one that needs no conversion, so that equal bytes may share it
 * @param isConverted whether it is stored as another type than it declares
 */
public record ScanLayout(
        RowForm form,
        RecordShape.@Nullable Component component,
        List<ScanLayout> properties,
        @Nullable ScanLayout elements,
        boolean isScalar,
        boolean isConverted) {
    /** A batch would hold too few rows if more properties were split, each into up to four columns. */
    private static final int MAX_SPLIT_PROPERTIES = 512;

    /** The readers have buffers for each column. */
    private static final int MAX_SCHEMA_COLUMNS = 1_024;

    /** Returns the layout of a class; empty unless it is a row class whose rows are created by only assigning their properties. */
    public static Optional<ScanLayout> of(Class<?> type) {
        return RowClass.isRowClass(type) ? of(RowClass.of(type)) : Optional.empty();
    }

    /** Works like {@link #of(Class)}, and also splits the rows of a schema. */
    public static Optional<ScanLayout> of(RowClass rowClass) {
        if (rowClass.schema().isPresent()) {
            return rowClass.schema()
                    .filter(schema -> schema.size() > 0 && schema.size() <= MAX_SCHEMA_COLUMNS)
                    .map(schema -> new Builder(schema.size(), new HashSet<>()).row(rowClass, schema));
        }
        return componentsOf(rowClass)
                .map(components ->
                        new Builder(rowClass.properties().size(), new HashSet<>()).row(rowClass, components));
    }

    /** Returns whether a text scan can check the decimals of such rows in their vectors: they are split, and in no list or map. */
    public static boolean canCheckDecimals(RowClass rowClass) {
        return !rowClass.checksDecimals()
                || (rowClass.properties().size() <= MAX_SPLIT_PROPERTIES
                        && rowClass.properties().stream()
                                .allMatch(property ->
                                        property.decimal().isEmpty() || property.type() instanceof ValueType.Scalar));
    }

    /** Returns the layout of an array with the declared value of each property, from which any row class can be created. */
    static Optional<ScanLayout> ofValues(RowClass rowClass) {
        int count = rowClass.properties().size();
        return rowClass.schema().isPresent() || count == 0 || count > MAX_SPLIT_PROPERTIES
                ? Optional.empty()
                : Optional.of(new Builder(count, new HashSet<>(Set.of(rowClass.type()))).values(rowClass));
    }

    /** Returns the class of the values. */
    public Class<?> valueType() {
        return form.valueType();
    }

    /** Returns the index in the {@link RecordShape} of each property. */
    private static Optional<int[]> componentsOf(RowClass rowClass) {
        Class<?> type = rowClass.type();
        if (type.isRecord()) {
            return RecordLoops.of(type)
                    .map(loops ->
                            IntStream.range(0, rowClass.properties().size()).toArray());
        } else if (type == Row.class || !RecordShape.isBean(type)) {
            return Optional.empty();
        }
        List<Field> stored = RecordShape.of(type).fields();
        return rowClass.assignedFields()
                .filter(fields -> fields.size() == stored.size() && fields.containsAll(stored))
                .map(fields -> fields.stream().mapToInt(stored::indexOf).toArray());
    }

    private static final class Builder {
        private final Set<Class<?>> enclosing;
        private int properties;
        private int columns;

        Builder(int properties, Set<Class<?>> enclosing) {
            this.properties = properties;
            this.enclosing = enclosing;
        }

        ScanLayout row(RowClass rowClass, int[] components) {
            RecordShape shape = RecordShape.of(rowClass.type());
            RowForm[] forms = new RowForm[components.length];
            List<ScanLayout> layouts = new ArrayList<>();
            enclosing.add(shape.type());
            for (int i = 0; i < components.length; i++) {
                Property property = rowClass.properties().get(i);
                RecordShape.Component component = shape.components().get(components[i]);
                layouts.add(property(property, component.type(), component));
                forms[components[i]] = declaredForm(property, layouts.get(i));
            }
            enclosing.remove(shape.type());
            return new ScanLayout(
                    new RowForm.Struct(shape, List.of(forms)), null, List.copyOf(layouts), null, false, false);
        }

        ScanLayout row(RowClass rowClass, Schema schema) {
            List<ScanLayout> layouts = rowClass.properties().stream()
                    .map(column ->
                            value(column.type(), Primitives.box(column.type().javaClass()), true, null))
                    .toList();
            RowForm form = new RowForm.Elements(
                    Row.class, layouts.stream().map(ScanLayout::form).toList(), schema);
            return new ScanLayout(form, null, layouts, null, false, false);
        }

        ScanLayout values(RowClass rowClass) {
            List<ScanLayout> layouts = new ArrayList<>();
            List<RowForm> forms = new ArrayList<>();
            for (Property property : rowClass.properties()) {
                ScanLayout layout = property(property, property.declaredClass(), null);
                layouts.add(layout);
                forms.add(declaredForm(property, layout));
            }
            return new ScanLayout(
                    new RowForm.Elements(Object[].class, forms), null, List.copyOf(layouts), null, false, false);
        }

        private ScanLayout property(Property property, Class<?> declared, RecordShape.@Nullable Component component) {
            TypeMapping mapping = property.mapping();
            return value(
                    property.type(),
                    mapping.isPlainOptional() ? mapping.valueClass() : declared,
                    !mapping.isConvertedInVectors(),
                    component);
        }

        private static RowForm declaredForm(Property property, ScanLayout layout) {
            return property.mapping().isPlainOptional() ? new RowForm.OptionalOf(layout.form()) : layout.form();
        }

        private ScanLayout value(
                ValueType type, Class<?> declared, boolean isStoredAsItIs, RecordShape.@Nullable Component component) {
            if (isStoredAsItIs
                    && type instanceof ValueType.Row nested
                    && nested.javaClass() == declared
                    && nested.arguments().isEmpty()
                    && !enclosing.contains(declared)) {
                ScanLayout row = nested(nested.rowClass());
                if (row != null) {
                    return new ScanLayout(
                            new RowForm.OrNull(columns++, row.form()), component, row.properties(), null, false, false);
                }
            }
            RowForm form = properties <= MAX_SPLIT_PROPERTIES
                    ? RowForm.ofDeclared(declared, () -> columns++)
                    : new RowForm.Column(columns++, declared);
            ScanLayout elements = type instanceof ValueType.ListOf list ? elements(list.element()) : null;
            if (isStoredAsItIs
                    && elements != null
                    && elements.form().beans().findAny().isEmpty()
                    && form instanceof RowForm.Column column
                    && declared == List.class) {
                form = new RowForm.Column(column.number(), declared, elements.valueType());
            } else if (isStoredAsItIs
                    && type instanceof ValueType.MapOf map
                    && hasEntries(map)
                    && form instanceof RowForm.Column column
                    && declared == Map.class) {
                elements = new Builder(0, enclosing).entries(map);
                form = new RowForm.Column(
                        column.number(), declared, Primitives.box(map.value().javaClass()));
            }
            return new ScanLayout(
                    form,
                    component,
                    List.of(),
                    elements,
                    isStoredAsItIs && type instanceof ValueType.Scalar,
                    !isStoredAsItIs);
        }

        /** Returns null if such rows are not split. Those that may be rejected are created by the reader, which knows where they are. */
        private @Nullable ScanLayout nested(RowClass rowClass) {
            int count = rowClass.properties().size();
            Schema schema = rowClass.schema().orElse(null);
            int[] components = schema != null ? null : componentsOf(rowClass).orElse(null);
            boolean isSplit = schema != null ? count > 0 && !rowClass.checksDecimals() : components != null;
            if (!isSplit || properties + count > MAX_SPLIT_PROPERTIES) {
                return null;
            }
            properties += count;
            return schema != null ? row(rowClass, schema) : row(rowClass, Objects.requireNonNull(components));
        }

        private static boolean hasEntries(ValueType.MapOf map) {
            return map.key().javaClass() == String.class
                    && map.value() instanceof ValueType.Scalar
                    && LogicalType.isSingleValue(map.value().javaClass());
        }

        /** Returns the layout that {@link MapEntries} describes. */
        private ScanLayout entries(ValueType.MapOf map) {
            List<RecordShape.Component> components = RecordShape.of(Pair.class).components();
            ScanLayout value = value(map.value(), Primitives.box(map.value().javaClass()), true, components.get(1));
            ScanLayout key = value(map.key(), String.class, true, components.get(0));
            RowForm form = new RowForm.OrNull(columns++, RowForm.Struct.pair(key.form(), value.form()));
            return new ScanLayout(form, null, List.of(key, value), null, false, false);
        }

        private @Nullable ScanLayout elements(ValueType type) {
            ScanLayout layout = new Builder(0, enclosing).value(type, Primitives.box(type.javaClass()), true, null);
            return layout.isScalar() || !layout.properties().isEmpty() ? layout : null;
        }
    }
}
