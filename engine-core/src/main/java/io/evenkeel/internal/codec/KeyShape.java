package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.record.Row;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Hashes and compares the values of one class as keys. Immutable. */
abstract class KeyShape {

    /** Cached per class, so that a shape is unloaded with its class. */
    private static final ClassValue<KeyShape> SHAPES = new ClassValue<>() {
        @Override
        protected KeyShape computeValue(Class<?> type) {
            return choose(type);
        }
    };

    static KeyShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    abstract long hash(Object value);

    /** Compares a value of this shape with any other. */
    abstract boolean equal(Object value, Object other);

    /** Rejects a value that can't be a key, or contains such a value. */
    abstract void check(Object value);

    private static KeyShape choose(Class<?> type) {
        if (Enum.class.isAssignableFrom(type)) {
            return new Constant(type);
        }
        if (type.isArray()) {
            return ArrayKeys.of(type);
        }
        if (type == Double.class || type == Float.class) {
            return new Floating(type);
        }
        if (type == Row.class) {
            return new OfRow();
        }
        if (type == Currency.class) {
            return new Own(type); // there is one instance per currency code
        }
        if (type.isRecord()) {
            RecordShape shape = RecordShape.of(type);
            if (shape.hasGeneratedEquals()) {
                return new RecordKey(shape);
            }
        }
        KeyShape container = container(type);
        return container == null ? byItsOwnEquals(type) : container;
    }

    private static @Nullable KeyShape container(Class<?> type) {
        if (List.class.isAssignableFrom(type)) {
            return new CollectionKeys.OfList();
        }
        if (Set.class.isAssignableFrom(type)) {
            return new CollectionKeys.OfSet();
        }
        if (Map.class.isAssignableFrom(type)) {
            return new CollectionKeys.OfMap();
        }
        if (Map.Entry.class.isAssignableFrom(type)) {
            return new CollectionKeys.OfEntry();
        }
        return type == Optional.class ? new CollectionKeys.OfOptional() : null;
    }

    private static KeyShape byItsOwnEquals(Class<?> type) {
        if (!declares(type, "equals", Object.class) || !declares(type, "hashCode")) {
            return new Refused(
                    type.getName() + " can't be a key: it has no equals and hashCode of its own, so equal keys"
                            + " would not match; make it a record, or write both methods");
        }
        if (StableHashCode.isFollowed(type)) {
            return new Own(type);
        }
        for (Class<?> owner = type; owner != null && owner.getClassLoader() != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getType().isEnum() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    return new Refused(type.getName() + " can't be a key: its hashCode may depend on that of the enum "
                            + field.getType().getName() + " in field " + field.getName()
                            + ", which differs between JVMs; make it a record without a hashCode of its own, or hold"
                            + " the constant's name");
                }
            }
        }
        return new Own(type);
    }

    static boolean declares(Class<?> type, String method, Class<?>... parameters) {
        try {
            return type.getMethod(method, parameters).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError(method, e);
        }
    }

    /** A constant of an enum: hashed by class and name, since its own hash differs between JVMs. */
    private static final class Constant extends KeyShape {

        private final int typeHash;

        Constant(Class<?> type) {
            Class<?> parent = type.getSuperclass();
            typeHash = StoredNames.of(type.isEnum() || parent == null ? type : parent)
                    .hashCode();
        }

        @Override
        long hash(Object value) {
            return StructuralHash.mix(StructuralHash.hashString(((Enum<?>) value).name()) ^ typeHash);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // these keys are equal only to themselves
        boolean equal(Object value, Object other) {
            return value == other;
        }

        @Override
        void check(Object value) {}
    }

    /** A row, which is compared by its values. */
    private static final class OfRow extends KeyShape {

        @Override
        long hash(Object value) {
            return StructuralHash.hash(((Row) value).values());
        }

        @Override
        boolean equal(Object value, Object other) {
            return other instanceof Row row && StructuralEquality.equals(((Row) value).values(), row.values());
        }

        @Override
        void check(Object value) {}
    }

    /** A floating-point number: one zero, one NaN. */
    private static final class Floating extends KeyShape {

        private final Class<?> type;

        Floating(Class<?> type) {
            this.type = type;
        }

        @Override
        long hash(Object value) {
            return StructuralHash.mix(StructuralHash.bits(((Number) value).doubleValue()));
        }

        @Override
        boolean equal(Object value, Object other) {
            return other.getClass() == type
                    && StructuralHash.bits(((Number) value).doubleValue())
                            == StructuralHash.bits(((Number) other).doubleValue());
        }

        @Override
        void check(Object value) {}
    }

    /** A value that is compared by its own {@code equals}. */
    private static final class Own extends KeyShape {

        private final ToIntFunction<Object> hashCode;

        Own(Class<?> type) {
            hashCode = StableHashCode.function(type);
        }

        @Override
        long hash(Object value) {
            return StructuralHash.mix(hashCode.applyAsInt(value));
        }

        @Override
        boolean equal(Object value, Object other) {
            return value.equals(other);
        }

        @Override
        void check(Object value) {}
    }

    /** A value that can't be a key. */
    private static final class Refused extends KeyShape {

        private final String reason;

        Refused(String reason) {
            this.reason = reason;
        }

        private EngineException refusal() {
            return new EngineException(ErrorCode.KEY_WITHOUT_EQUALITY, reason);
        }

        @Override
        long hash(Object value) {
            throw refusal();
        }

        @Override
        boolean equal(Object value, Object other) {
            throw refusal();
        }

        @Override
        void check(Object value) {
            throw refusal();
        }
    }
}
