package io.evenkeel.internal.record;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates rows: passes some properties to a constructor, and assigns the others by their setters or fields. Immutable. */
final class RowCreator {

    private final Constructor<?> constructor;
    private final List<Property> properties;

    /** The index of the property for each parameter. */
    private final int[] parameters;

    private final int[] assigned;
    private final boolean isInOrder;

    /** The parameters whose properties are stored as they are in a field; none for a record. */
    private final int[] storedParameters;

    /** The assigned properties with a field, if a setter without a field of its own may change them. */
    private final int[] overwritable;

    /** Whether a setter does more than assign its field, and so may change the field of another property. */
    private final boolean hasSideEffects;

    private RowCreator(Constructor<?> constructor, List<Property> properties, int[] parameters) {
        this.constructor = PropertyFinder.accessible(constructor, constructor.getDeclaringClass());
        this.properties = properties;
        this.parameters = parameters;
        this.assigned = IntStream.range(0, properties.size())
                .filter(property -> Arrays.stream(parameters).noneMatch(passed -> passed == property))
                .toArray();
        this.isInOrder =
                Arrays.equals(parameters, IntStream.range(0, properties.size()).toArray());
        this.storedParameters = IntStream.range(0, parameters.length)
                .filter(parameter -> {
                    Property.Members members =
                            properties.get(parameters[parameter]).members();
                    return members.field() != null && members.field().getType() == members.erasure();
                })
                .toArray();
        int[] withField = Arrays.stream(assigned)
                .filter(index -> properties.get(index).members().field() != null)
                .toArray();
        this.overwritable = withField.length < assigned.length ? withField : new int[0];
        this.hasSideEffects = Arrays.stream(assigned)
                .mapToObj(properties::get)
                .anyMatch(property -> property.members().setter() != null && !property.hasPlainAccessors());
    }

    /**
     * Chooses the constructor: the canonical one of a record; the one without parameters if all properties have setters; otherwise the
     * longest one whose parameters are all known to be properties.
     *
     * @throws EngineException if there is none
     */
    static RowCreator of(Class<?> type, List<Property> properties) {
        List<Constructor<?>> constructors = Arrays.stream(type.getDeclaredConstructors())
                .filter(constructor -> !constructor.isSynthetic() && !Modifier.isAbstract(type.getModifiers()))
                .sorted(Comparator.<Constructor<?>>comparingInt(each -> -each.getParameterCount())
                        .thenComparing(Constructor::toString))
                .toList();
        List<Class<?>> types = properties.stream()
                .<Class<?>>map(property -> property.members().erasure())
                .toList();
        boolean hasSetters =
                properties.stream().allMatch(property -> property.members().setter() != null);
        for (Constructor<?> constructor : constructors) {
            if (type.isRecord()
                    ? types.equals(List.of(constructor.getParameterTypes()))
                    : hasSetters && constructor.getParameterCount() == 0) {
                return new RowCreator(
                        constructor,
                        properties,
                        IntStream.range(0, constructor.getParameterCount()).toArray());
            }
        }
        for (Constructor<?> constructor : constructors) {
            Optional<int[]> parameters = ConstructorParameters.match(constructor, properties);
            if (parameters.isPresent()) {
                return new RowCreator(constructor, properties, parameters.get());
            }
        }
        throw new EngineException(
                ErrorCode.INVALID_ARGUMENT, "rows of " + type.getName() + " can't be created: " + reason(type));
    }

    private static String reason(Class<?> type) {
        if (Modifier.isAbstract(type.getModifiers())) {
            return "it is abstract";
        } else if (type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers())) {
            return "it is an inner class; declare it static";
        }
        return "it needs a constructor without parameters, or one whose parameters are known to be its properties; compile"
                + " with -parameters to match them by name";
    }

    /** Returns the field of each property if creating a row calls the no-argument constructor and only assigns these. */
    Optional<List<Field>> assignedFields() {
        List<Field> fields = new ArrayList<>();
        for (Property property : properties) {
            Field field = property.members().field();
            Method setter = property.members().setter();
            if (field == null
                    || field.getType() != property.members().erasure()
                    || (setter != null && (isOverridden(setter) || !MethodCode.onlyAssigns(setter, field)))) {
                return Optional.empty();
            }
            fields.add(field);
        }
        return parameters.length == 0 ? Optional.of(fields) : Optional.empty();
    }

    private boolean isOverridden(Method setter) {
        return Stream.<Class<?>>iterate(
                        constructor.getDeclaringClass(),
                        type -> type != null && type != setter.getDeclaringClass(),
                        Class::getSuperclass)
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .anyMatch(method -> method.getName().equals(setter.getName()) && !method.isBridge());
    }

    Object create(@Nullable Object[] values) throws RowCreationException {
        @Nullable Object[] arguments = isInOrder ? values : new Object[parameters.length];
        for (int i = 0; !isInOrder && i < parameters.length; i++) {
            arguments[i] = values[parameters[i]];
        }
        Property current = null;
        try {
            Object row = constructor.newInstance(arguments);
            undoConversions(row, arguments);
            if (assigned.length == 0) {
                return row;
            }
            BitSet stored = new BitSet();
            for (int index : parameters) {
                stored.set(index, hasSideEffects && holds(row, index, values[index]));
            }
            for (int index : assigned) {
                current = properties.get(index);
                assign(current, row, values[index]);
                stored.set(index, hasSideEffects && holds(row, index, values[index]));
            }
            for (int index : overwritable) {
                current = properties.get(index);
                if (values[index] != null && !Objects.deepEquals(current.getDeclared(row), values[index])) {
                    assign(current, row, values[index]);
                }
            }
            // A setter such as setName may also count up a version or set a time of change. The columns win.
            for (int index = stored.nextSetBit(0); index >= 0; index = stored.nextSetBit(index + 1)) {
                Objects.requireNonNull(properties.get(index).members().field()).set(row, values[index]);
            }
            return row;
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof VirtualMachineError error) {
                throw error;
            }
            String member = current == null
                    ? "constructor of " + constructor.getDeclaringClass().getName()
                    : "setter of " + current;
            throw new RowCreationException(
                    "the " + member + " rejected " + RowText.of(values) + ": " + Thrown.textOf(e.getCause()), e);
        } catch (ReflectiveOperationException e) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "rows of " + constructor.getDeclaringClass().getName() + " can't be created: " + e,
                    e);
        }
    }

    /** Returns whether the field of a property has the value of its column. Null may stand for a missing column. */
    @SuppressWarnings("ReferenceEquality") // an equal copy that a setter made of a collection must not be replaced
    private boolean holds(Object row, int index, @Nullable Object value) throws IllegalAccessException {
        Field field = properties.get(index).members().field();
        return field != null
                && value != null
                && (field.getType().isPrimitive() ? value.equals(field.get(row)) : value == field.get(row));
    }

    private static void assign(Property property, Object row, @Nullable Object value)
            throws ReflectiveOperationException {
        Method setter = property.members().setter();
        if (setter != null) {
            setter.invoke(row, value);
        } else {
            Objects.requireNonNull(property.members().field()).set(row, value);
        }
    }

    /**
     * Columns hold the values of fields, so a constructor that converts an argument ({@code cents = euros * 100}) must not be applied to
     * them. One that normalizes it ({@code name.strip()}) is, and is recognized by leaving its own result unchanged.
     */
    private void undoConversions(Object row, @Nullable Object[] arguments) throws ReflectiveOperationException {
        for (int parameter : storedParameters) {
            Field field = Objects.requireNonNull(
                    properties.get(parameters[parameter]).members().field());
            Object stored = field.get(row);
            if (!Objects.deepEquals(stored, arguments[parameter]) && !keeps(arguments, parameter, field, stored)) {
                field.set(row, arguments[parameter]);
            }
        }
    }

    /** Returns whether the constructor stores this value of a parameter unchanged. */
    private boolean keeps(@Nullable Object[] arguments, int parameter, Field field, @Nullable Object value)
            throws ReflectiveOperationException {
        @Nullable Object[] changed = arguments.clone();
        changed[parameter] = value;
        try {
            return Objects.deepEquals(field.get(constructor.newInstance(changed)), value);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof VirtualMachineError error) {
                throw error;
            }
            return false;
        }
    }
}
