package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.SqlKeys;
import io.evenkeel.internal.lambda.CompleteKey;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.KeyConversions;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.Pair;
import java.util.Optional;

/**
 * The conversions that make the keys of a join's sides match as in SQL. The compiler accepts keys of any two classes,
 * which would silently never match. So integers are widened to longs, and other mismatches fail if the class of at least
 * one side is known. Where it is not, the keys are {@link SqlKeys}. A key with a null component becomes null. Immutable.
 */
@SuppressWarnings("NullAway") // keys may be null
record JoinKeyCasts(SerializableFunction<Object, Object> left, SerializableFunction<Object, Object> right)
        implements KeyConversions {

    private static final SerializableFunction<Object, Object> ANY = new StateFunction(SqlKeys::ofJoin);

    static JoinKeyCasts of(CallSite site, FieldType left, FieldType right) {
        if (left.type() == Pair.class
                && right.type() == Pair.class
                && !(left.sides().isEmpty() && right.sides().isEmpty())) {
            JoinKeyCasts keys = of(site, left.side(0), right.side(0));
            JoinKeyCasts values = of(site, left.side(1), right.side(1));
            return new JoinKeyCasts(ofPair(left, keys.left, values.left), ofPair(right, keys.right, values.right));
        } else if ((left.isExact() || right.isExact())
                && !TypeEquality.DECLARED_KEYS.mayBeEqual(left.type(), right.type())) {
            throw mismatch(site.toString(), left.type(), right.type());
        } else if (isCompared(left) && isCompared(right)) {
            return left.type() == right.type()
                    ? new JoinKeyCasts(ofClass(left.type()), ofClass(right.type()))
                    : new JoinKeyCasts(toLong(left.type()), toLong(right.type()));
        } else if (isCompared(left)) {
            return new JoinKeyCasts(toLong(left.type()), checked(site.toString(), left.type(), false)).then(left);
        } else if (isCompared(right)) {
            return new JoinKeyCasts(checked(site.toString(), right.type(), true), toLong(right.type())).then(right);
        } else if (isWrapper(left) && left.type() != right.type()) {
            return new JoinKeyCasts(ANY, Projections.inTurn(checked(site.toString(), left.type(), false), ANY));
        } else if (isWrapper(right) && left.type() != right.type()) {
            return new JoinKeyCasts(Projections.inTurn(checked(site.toString(), right.type(), true), ANY), ANY);
        }
        return new JoinKeyCasts(ANY, ANY);
    }

    private JoinKeyCasts then(FieldType known) {
        SerializableFunction<Object, Object> cast = ofClass(known.type());
        return new JoinKeyCasts(Projections.inTurn(left, cast), Projections.inTurn(right, cast));
    }

    /** Returns the conversion of keys that are compared with others of their class. */
    private static SerializableFunction<Object, Object> ofClass(Class<?> type) {
        if (SqlKeys.isScalar(type)) {
            return new StateFunction(SqlKeys::ofScalar);
        }
        if (!SqlKeys.convertsInJoin(type)) {
            return SameValue.function();
        }
        boolean isFlat = RecordShape.of(type).components().stream()
                .map(RecordShape.Component::type)
                .allMatch(part -> part.isPrimitive() || part.isEnum() || ConstantClasses.isValue(part));
        return isFlat && !SqlKeys.converts(type) ? new CompleteKey() : ANY;
    }

    /** Returns whether the class decides how values are compared; the sides of a pair may have any classes. */
    private static boolean isCompared(FieldType field) {
        return field.isExact() && field.type() != Pair.class;
    }

    /** Returns whether the values equal only those of their own class, but their contents may have any classes. */
    private static boolean isWrapper(FieldType field) {
        return field.type() == Pair.class || field.type() == Optional.class;
    }

    private static SerializableFunction<Object, Object> ofPair(
            FieldType pairs, SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> value) {
        boolean hasNoNulls = !pairs.side(0).isNullable() && !pairs.side(1).isNullable();
        return hasNoNulls && key instanceof SameValue && value instanceof SameValue
                ? key
                : both -> both instanceof Pair<?, ?> pair
                        ? pairOrNull(key.apply(pair.key()), value.apply(pair.value()))
                        : null;
    }

    private static Object pairOrNull(Object key, Object value) {
        return key == null || value == null ? null : new Pair<>(key, value);
    }

    static SerializableFunction<Object, Object> toLong(Class<?> type) {
        return type == Long.class || !TypeEquality.isInteger(type)
                ? SameValue.function()
                : JoinKeyCasts::widenedInteger;
    }

    /** Returns the conversion of keys of an unknown class, which are compared with keys of a known one. */
    private static SerializableFunction<Object, Object> checked(String site, Class<?> other, boolean isLeft) {
        Class<?> usual = TypeEquality.isInteger(other) ? Long.class : other;
        return new StateFunction(key -> {
            Object converted = usual == Long.class ? widenedInteger(key) : key;
            if (key == null
                    || usual.isInstance(converted)
                    || TypeEquality.ACTUAL_KEYS.mayBeEqual(other, key.getClass())) {
                return converted;
            }
            throw isLeft ? mismatch(site, key.getClass(), other) : mismatch(site, other, key.getClass());
        });
    }

    private static Object widenedInteger(Object key) {
        if (key instanceof Integer number) {
            return number.longValue();
        } else if (key instanceof Short number) {
            return number.longValue();
        }
        return key instanceof Byte number ? (Object) number.longValue() : key;
    }

    private static EngineException mismatch(String site, Class<?> left, Class<?> right) {
        return mismatch(site, nameOf(left), nameOf(right));
    }

    private static String nameOf(Class<?> type) {
        return TypeEquality.containerOf(type).orElse(type).getSimpleName();
    }

    static EngineException mismatch(String site, String left, String right) {
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                site + ": the left key is a " + left + " and the right key a " + right
                        + ", which are never equal; convert one of them in its key function");
    }
}
