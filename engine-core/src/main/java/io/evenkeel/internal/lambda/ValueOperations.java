package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ClassFiles;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.lambda.Value.Choice;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Instance;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.lambda.Value.Struct;
import io.evenkeel.internal.lambda.Value.Widened;
import io.evenkeel.internal.record.Primitives;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Casts, converts, builds and merges abstract values, and records what that reads. Confined to one thread. */
final class ValueOperations {

    /** Larger values are consumed and forgotten, which bounds the height of the lattice. */
    private static final int MAX_WEIGHT = 256;

    private static final int MAX_ALTERNATIVES = 8;

    private final Findings findings;

    ValueOperations(Findings findings) {
        this.findings = findings;
    }

    /** Returns the result of arithmetic on the operands. */
    Value compute(Class<?> type, Value... operands) {
        for (Value operand : operands) {
            findings.consume(operand);
        }
        return new Computed(type);
    }

    Value cast(Value value, Class<?> type) {
        if (value instanceof Special || type.isAssignableFrom(value.type())) {
            return value;
        } else if (value instanceof Choice choice) {
            return each(choice, alternative -> cast(alternative, type));
        }
        findings.inspect(value);
        findings.mayThrow();
        if (value instanceof Input input && !input.isBoxed()) {
            findings.casts(input, type);
            return new Input(input.path(), type, false);
        }
        boolean isCollection =
                ClassFiles.isJdk(type) && (Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type));
        return isCollection && value.equals(JdkCalls.IMMUTABLE_COLLECTION) ? value : compute(type, value);
    }

    /** Converts a value to a declared type by casting, boxing, unboxing or widening it. */
    Value convert(Value value, Class<?> type) {
        Class<?> from = value.type();
        if (type == void.class || from == void.class) {
            return new Computed(type);
        } else if (!type.isPrimitive()) {
            return cast(from.isPrimitive() ? box(value) : value, type);
        } else if (!from.isPrimitive()) {
            return convert(unbox(value, type), type);
        } else if (from == type) {
            return value;
        } else if (value instanceof Value.Constant constant
                && (Primitives.widens(from, type) || type == boolean.class)) {
            return new Value.Constant(constant.number(), type);
        }
        Input source =
                value instanceof Widened widened ? widened.source() : value instanceof Input input ? input : null;
        findings.consume(value);
        return source != null && Primitives.widens(from, type)
                ? new Widened(source, type)
                : traced(value, new Computed(type));
    }

    /** Returns the conversion of a value as an expression in a trace, and otherwise a result that has only its type. */
    private Value traced(Value value, Value result) {
        ExpressionBuilder expressions = findings.expressions();
        Value cast = expressions == null ? null : expressions.operator(Value.Expression.CAST, result.type(), value);
        return cast == null ? result : cast;
    }

    private Value box(Value value) {
        Class<?> box = Primitives.box(value.type());
        if (value instanceof Input input) {
            return new Input(input.path(), box, true);
        } else if (value instanceof Value.Constant constant
                && findings.expressions() == null
                && box.isInstance(constant.number())) {
            return new Value.Captured(constant.number());
        }
        return value instanceof Widened widened
                ? new Widened(widened.source(), box)
                : traced(value, new Instance(box, false));
    }

    private Value unbox(Value value, Class<?> wanted) {
        Class<?> type = Primitives.unbox(value.type());
        findings.dereference(value);
        if (!type.isPrimitive()) {
            // The JVM casts to a box or to Number first; only the latter can be a user's class.
            findings.mayThrow();
            return value.type() == Number.class
                    ? findings.unknown("unboxes a Number", List.of(value), wanted)
                    : compute(wanted, value);
        } else if (value instanceof Input input && !findings.isNullable(input)) {
            return new Input(input.path(), type, false);
        } else if (value instanceof Value.Captured box) {
            return findings.captured(box.object(), type);
        }
        return value instanceof Widened widened
                ? new Widened(widened.source(), type)
                : traced(value, compute(type, value));
    }

    /** Returns a record of these components. */
    Value struct(Class<?> type, List<Value> parts) {
        Value struct = new Struct(type, parts);
        if (parts.isEmpty() || struct.weight() > MAX_WEIGHT) {
            findings.consume(struct);
            return new Instance(type, false);
        }
        return struct;
    }

    /** Returns a container that the function did not allocate. */
    Value view(Class<?> type, Value elements) {
        return bounded(new Value.Container(type, elements, null));
    }

    /** Returns a value, or forgets it if it is too large. */
    Value bounded(Value value) {
        return value.weight() > MAX_WEIGHT ? compute(value.type(), value) : value;
    }

    /** Applies an operation to each alternative and merges the results. */
    Value each(Choice choice, Function<Value, Value> operation) {
        return choice.alternatives().stream().map(operation).reduce(this::merge).orElseThrow();
    }

    /** Returns a value that describes both. Where it is less precise, the inputs that it hides count as read. */
    Value merge(Value one, Value other) {
        findings.forgets(one);
        findings.forgets(other);
        if (one.equals(other)) {
            return one;
        }
        if (one instanceof Value.ListOf || other instanceof Value.ListOf) {
            return merge(anyList(one), anyList(other));
        } else if (one instanceof Value.OptionalOf left && other instanceof Value.OptionalOf right) {
            return bounded(new Value.OptionalOf(withoutNull(merge(left.value(), right.value()))));
        }
        Class<?> kind = Primitives.onStack(one.type());
        if (one == Special.UNSET || other == Special.UNSET || kind != Primitives.onStack(other.type())) {
            return Special.UNSET;
        } else if (kind.isPrimitive() || one.equals(Computed.UNKNOWN) || other.equals(Computed.UNKNOWN)) {
            return compute(kind.isPrimitive() && one.type() == other.type() ? one.type() : kind, one, other);
        }
        Value merged;
        if (withoutNull(one) instanceof Struct left
                && withoutNull(other) instanceof Struct right
                && left.type() == right.type()) {
            boolean hasNull = one instanceof Choice || other instanceof Choice;
            merged = hasNull ? choice(mergeParts(left, right), Special.NULL) : mergeParts(left, right);
        } else {
            merged = choice(one, other);
        }
        boolean isTooLarge = merged.weight() > MAX_WEIGHT
                || (merged instanceof Choice choice && choice.alternatives().size() > MAX_ALTERNATIVES);
        return isTooLarge ? compute(Object.class, merged) : merged;
    }

    private static Value anyList(Value value) {
        return value instanceof Value.ListOf ? JdkCalls.IMMUTABLE_COLLECTION : value;
    }

    /**
     * Returns a value that is either the given one or any other of a type, as a field of a bean that other code may change. The
     * parts of a nested record or bean then count as read only as far as they are used.
     */
    Value orOther(Value value, Class<?> type) {
        boolean isFollowed =
                !type.isPrimitive() && (type.isRecord() || JdkCalls.isImmutable(type) || RecordShape.isBean(type));
        return isFollowed && value.type() == type ? merge(value, new Computed(type)) : compute(type, value);
    }

    /** Returns what a value is unless it is null; null itself if there is no other alternative. */
    static Value withoutNull(Value value) {
        return value instanceof Choice choice
                ? choice.alternatives().stream()
                        .filter(alternative -> alternative != Special.NULL)
                        .reduce(ValueOperations::choice)
                        .orElseThrow()
                : value;
    }

    private Value mergeParts(Struct left, Struct right) {
        List<Value> parts = new ArrayList<>();
        for (int i = 0; i < left.parts().size(); i++) {
            Value part = merge(left.parts().get(i), right.parts().get(i));
            if (part == Special.UNSET) {
                return compute(Object.class, left, right);
            }
            parts.add(part);
        }
        return new Struct(left.type(), parts);
    }

    private static Value choice(Value one, Value other) {
        Set<Value> alternatives = new LinkedHashSet<>();
        for (Value value : List.of(one, other)) {
            alternatives.addAll(value instanceof Choice choice ? choice.alternatives() : Set.of(value));
        }
        // Only a single constant is worth knowing, and many would exceed the limit for alternatives.
        if (alternatives.stream().filter(ValueOperations::isPlainString).count() > 1) {
            alternatives.removeIf(ValueOperations::isPlainString);
            alternatives.add(new Computed(String.class));
        }
        return alternatives.size() == 1 ? alternatives.iterator().next() : new Choice(alternatives);
    }

    private static boolean isPlainString(Value value) {
        return value.type() == String.class && (value instanceof Value.Captured || value instanceof Computed);
    }
}
