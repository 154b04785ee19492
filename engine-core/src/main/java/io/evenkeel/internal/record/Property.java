package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.record.ColumnName;
import io.evenkeel.record.Decimal;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A component of a record, a property or field of another row class, or a column of a schema. Thread-safe. */
public final class Property {

    /** Spares each call of a getter a new array. */
    private static final Object[] NO_ARGUMENTS = {};

    private final Class<?> owner;
    private final String name;

    /** Null for a column, which has a schema and an index instead. */
    private final @Nullable Members members;

    private final @Nullable Schema schema;
    private final int index;
    private final TypeMapping mapping;
    private final String column;

    /** The nested classes that were asked for; null if it needs no {@link DeclaredValue}. Generic ones are slow to describe. */
    private final @Nullable Map<ValueType.Row, RowClass> nestedClasses;

    /** Computed on first use. */
    private volatile @Nullable Boolean hasPlainGetter;

    /** How a property is accessed. It has a field or a getter; all members are accessible. */
    record Members(
            @Nullable Field field,
            @Nullable Method getter,
            @Nullable Method setter) {

        Type genericType() {
            return getter != null
                    ? getter.getGenericReturnType()
                    : Objects.requireNonNull(field).getGenericType();
        }

        Class<?> erasure() {
            return getter != null
                    ? getter.getReturnType()
                    : Objects.requireNonNull(field).getType();
        }

        <A extends Annotation> Optional<A> annotation(Class<A> type) {
            return Stream.<@Nullable AccessibleObject>of(getter, field, setter)
                    .flatMap(member -> Stream.ofNullable(member == null ? null : member.getAnnotation(type)))
                    .findFirst();
        }
    }

    /** @param component the record component, which has the annotations; null for other classes */
    Property(Class<?> owner, String name, Members members, TypeMapping mapping, @Nullable RecordComponent component) {
        this.owner = owner;
        this.name = name;
        this.members = members;
        this.schema = null;
        this.index = -1;
        this.mapping = mapping;
        this.nestedClasses = DeclaredValue.isNeededFor(mapping.stored()) ? new ConcurrentHashMap<>() : null;
        this.column = Optional.ofNullable(component == null ? null : component.getAnnotation(ColumnName.class))
                .or(() -> members.annotation(ColumnName.class))
                .map(ColumnName::value)
                .orElse(name);
    }

    /** Describes a column of a schema. */
    Property(Schema schema, int index, boolean isInferred) {
        this.owner = Row.class;
        this.name = schema.column(index).name();
        this.members = null;
        this.schema = schema;
        this.index = index;
        this.mapping = TypeMapping.same(ColumnTypes.stored(schema.column(index).type(), isInferred));
        this.column = name;
        this.nestedClasses = null;
    }

    /** Returns whether it was found in exactly this class. */
    public boolean isOf(Class<?> type) {
        return owner == type && schema == null;
    }

    /** Returns whether it is a column of exactly this schema. */
    public boolean isOf(Schema columns) {
        return columns.equals(schema);
    }

    /** Returns its name in Java. */
    public String name() {
        return name;
    }

    /** Returns the name of its column. */
    public String column() {
        return column;
    }

    /** Returns the type that formats store. */
    public ValueType type() {
        return mapping.stored();
    }

    /** Returns how its declared type maps to that one. */
    public TypeMapping mapping() {
        return mapping;
    }

    /** Returns the erasure of its declared type. It must be a property of a class. */
    public Class<?> declaredClass() {
        return members().erasure();
    }

    /** Returns its declared type, for messages. */
    public String typeName() {
        return schema != null
                ? schema.column(index).type().toString()
                : members().genericType().getTypeName();
    }

    /** Returns whether its declared type is this class, or an array, collection or optional of it. */
    public boolean declares(Class<?> type) {
        return contains(members == null ? type().javaClass() : members.genericType(), type);
    }

    private static boolean contains(Type declared, Class<?> type) {
        if (declared instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).anyMatch(argument -> contains(argument, type));
        } else if (declared instanceof WildcardType wildcard) {
            return contains(wildcard.getUpperBounds()[0], type);
        }
        return declared.equals(type) || declared.equals(type.arrayType());
    }

    /** Returns its declared precision and scale. */
    public Optional<DecimalType> decimal() {
        return schema != null
                ? ColumnTypes.decimal(schema.column(index).type())
                : members()
                        .annotation(Decimal.class)
                        .map(declared -> new DecimalType(declared.precision(), declared.scale()));
    }

    /** Returns the name of the field that holds it, if it has a {@linkplain #hasPlainGetter plain getter}. */
    public String fieldName() {
        return members == null || members.field() == null
                ? name
                : members.field().getName();
    }

    /** Returns whether its value is proven to be that of its field, so that a column of the field can replace calls of the getter. */
    public boolean hasPlainGetter() {
        Boolean known = hasPlainGetter;
        if (known == null) {
            known = members == null
                    || members.getter() == null
                    || MethodCode.onlyReturns(members.getter(), fieldName());
            hasPlainGetter = known;
        }
        return known;
    }

    /** Returns whether its accessors use only its field, and compute nothing. They may check the value, or replace it by a literal. */
    public boolean hasPlainAccessors() {
        if (members == null) {
            return true;
        }

        return Stream.concat(Stream.ofNullable(members.getter()), Stream.ofNullable(members.setter()))
                .allMatch(accessor -> MethodCode.onlyAccesses(accessor, fieldName()));
    }

    Members members() {
        return Objects.requireNonNull(members);
    }

    /** Returns its value in a row, in the stored form. */
    public @Nullable Object get(Object row) {
        return mapping.toStored(getDeclared(row));
    }

    /** Returns its value in a row as an argument of {@link Row#of}, which may be a {@link DeclaredValue}. */
    public @Nullable Object getForColumn(Object row) {
        return forColumn(getDeclared(row));
    }

    /** Works like {@link #getForColumn} on a result of {@link #getDeclared}. */
    public @Nullable Object forColumn(@Nullable Object declared) {
        Object value = mapping.toStored(declared);
        return value == null || nestedClasses == null ? value : new DeclaredValue(this, value);
    }

    /** Describes a class of the rows in its {@link DeclaredValue}. */
    RowClass nestedClass(ValueType.Row type) {
        return Objects.requireNonNull(nestedClasses).computeIfAbsent(type, ValueType.Row::rowClass);
    }

    /** Converts a stored value to the declared type. */
    public @Nullable Object fromStored(@Nullable Object value) throws RowCreationException {
        try {
            return mapping.fromStored(value);
        } catch (RuntimeException e) {
            throw new RowCreationException(
                    this + " has the type " + typeName() + ", which can't hold " + RowText.of(value) + ": "
                            + Thrown.textOf(e),
                    e);
        }
    }

    /** Returns its value in a row, as the row has it. */
    public @Nullable Object getDeclared(Object row) {
        if (members == null) {
            return ((Row) row).get(index);
        }
        try {
            Method getter = members.getter();
            return getter != null
                    ? getter.invoke(row, NO_ARGUMENTS)
                    : Objects.requireNonNull(members.field()).get(row);
        } catch (ReflectiveOperationException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the accessor of " + this + " failed: " + Thrown.textOf(e.getCause() == null ? e : e.getCause()),
                    e);
        }
    }

    /** Returns a handle that does what {@link #getDeclared} does. It must be a property of a class. */
    public MethodHandle getter() {
        Method getter = members().getter();
        try {
            return getter != null
                    ? MethodHandles.lookup().unreflect(getter)
                    : MethodHandles.lookup()
                            .unreflectGetter(Objects.requireNonNull(members().field()));
        } catch (IllegalAccessException e) {
            throw new LinkageError(this + " is not accessible", e);
        }
    }

    /** Names it and its class, for messages. */
    @Override
    public String toString() {
        if (schema != null) {
            return "column '" + name + "' of the schema";
        }
        return (owner.isRecord() ? "component '" : "property '") + name + "' of " + owner.getName();
    }
}
