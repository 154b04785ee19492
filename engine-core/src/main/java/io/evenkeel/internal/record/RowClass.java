package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a row class for all formats: its properties in column order, and how instances are created. It is a record, a JavaBean,
 * a class with fields, or a class with getters and a constructor, as Lombok and Kotlin generate. Rows with a {@link Schema} are
 * described in the same way, with a property for each column. Thread-safe.
 */
public final class RowClass implements Serializable {

    private static final long serialVersionUID = 1;

    private static final ClassValue<RowClass> KNOWN = new ClassValue<>() {
        @Override
        protected RowClass computeValue(Class<?> type) {
            return describe(type, Map.of());
        }
    };

    private final Class<?> type;
    private final transient List<Property> properties;
    private final @Nullable Schema schema;
    private final boolean isInferred;
    private final boolean hasConversions;

    /** Found on demand: a class that is only written needs none. */
    private transient volatile @Nullable RowCreator creator;

    private RowClass(Class<?> type, List<Property> properties, @Nullable Schema schema, boolean isInferred) {
        this.type = type;
        this.schema = schema;
        this.isInferred = isInferred;
        this.properties = properties;
        this.hasConversions =
                !properties.stream().allMatch(property -> property.mapping().isIdentity());
    }

    /**
     * Describes a class.
     *
     * @throws EngineException if it is not a row class
     */
    public static RowClass of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Describes the rows of a schema. */
    public static RowClass of(Schema schema) {
        return of(schema, false);
    }

    /** Describes the rows of a schema, which may be {@linkplain #isInferred inferred}. */
    public static RowClass of(Schema schema, boolean isInferred) {
        List<Property> properties = IntStream.range(0, schema.size())
                .mapToObj(index -> new Property(schema, index, isInferred))
                .toList();
        return new RowClass(Row.class, properties, schema, isInferred);
    }

    /** Returns whether a class is a record, or another class of the program that has properties and is no collection. */
    public static boolean isRowClass(Class<?> type) {
        return type.isRecord() || (type != Row.class && PropertyFinder.hasProperties(type));
    }

    static RowClass describe(Class<?> type, Map<TypeVariable<?>, TypeMapping> arguments) {
        if (type == Row.class) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "the class Row has no columns of its own; pass a Schema, or omit it");
        } else if (!isRowClass(type)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    type.getName() + " is not a record class, JavaBean, or class with getters or non-private fields");
        }
        return new RowClass(type, PropertyFinder.find(type, arguments), null, false);
    }

    /** Returns the class. */
    public Class<?> type() {
        return type;
    }

    /** Returns the schema, if the rows are {@link Row}s. */
    public Optional<Schema> schema() {
        return Optional.ofNullable(schema);
    }

    /** Returns whether the schema was inferred from a sample, so that readers must reject what contradicts it. */
    public boolean isInferred() {
        return isInferred;
    }

    /** Returns whether creating a row checks its decimals against the precision and scale of a column, and may fail. */
    public boolean checksDecimals() {
        return schema != null
                && properties.stream().anyMatch(property -> property.decimal().isPresent());
    }

    /** Returns the type of the rows as values. */
    public ValueType.Row valueType() {
        return new ValueType.Row(type, Map.of(), schema == null ? null : this);
    }

    /** Returns the name of the class, or a phrase for a schema, for messages. */
    public String title() {
        return schema == null ? type.getName() : "the schema";
    }

    /** Returns the properties in declaration order, inherited ones first. */
    public List<Property> properties() {
        return properties;
    }

    /** Returns the property of the column with exactly this name. */
    public Optional<Property> property(String column) {
        for (Property property : properties) {
            if (property.column().equals(column)) {
                return Optional.of(property);
            }
        }
        return Optional.empty();
    }

    /** Returns whether it is a record whose components hold the stored values, so that readers may fill columns with these. */
    public boolean isPlainRecord() {
        return type.isRecord() && !hasConversions;
    }

    /**
     * Checks that instances can be created.
     *
     * @throws EngineException if the class has no usable constructor
     */
    public void requireCreatable() {
        if (schema == null) {
            creator();
        }
    }

    /** Returns the field of each property, if creating a row calls the no-argument constructor and only assigns these. */
    public Optional<List<Field>> assignedFields() {
        return creator().assignedFields();
    }

    /** Creates a row from the stored value of each property. Overwrites the array. */
    public Object create(@Nullable Object[] values) throws RowCreationException {
        convert(values);
        return construct(values);
    }

    /** Replaces the stored value of each property by its declared form. */
    public void convert(@Nullable Object[] values) throws RowCreationException {
        for (int i = 0; hasConversions && i < values.length; i++) {
            values[i] = properties.get(i).fromStored(values[i]);
        }
    }

    /** Creates a row from the declared value of each property. */
    public Object construct(@Nullable Object[] values) throws RowCreationException {
        if (schema == null) {
            return creator().create(values);
        }
        try {
            return Row.of(schema, values);
        } catch (EngineException e) {
            throw new RowCreationException(String.valueOf(e.getMessage()), e);
        }
    }

    private RowCreator creator() {
        RowCreator known = creator;
        if (known == null) {
            known = RowCreator.of(type, properties);
            creator = known;
        }
        return known;
    }

    /** Only the class or the schema is serialized. Nested classes with type arguments are not serialized. */
    private Object readResolve() {
        return schema == null ? of(type) : of(schema, isInferred);
    }
}
