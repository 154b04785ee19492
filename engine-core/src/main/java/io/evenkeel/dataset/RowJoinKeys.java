package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.optimizer.SchemaLineage;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.UnknownConstantException;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Rejects a join of {@link Row}s whose key columns can never be equal, or are structs whose fields are in different orders.
 * The class of {@code row.get(name)} follows only from the schema, so a pure key function is applied to an example row.
 * Lists of the fields of a record are checked in the same way, because their element classes are erased. Stateless.
 */
@SuppressWarnings("NullAway") // a column without an example is null
final class RowJoinKeys {

    private RowJoinKeys() {}

    static void requireComparable(
            CallSite site,
            Dataset<?> left,
            SerializableFunction<?, ?> leftKey,
            Dataset<?> right,
            SerializableFunction<?, ?> rightKey) {
        JoinKeyType one = exampleKey(left, leftKey);
        JoinKeyType other = one.equals(JoinKeyType.UNKNOWN) ? one : exampleKey(right, rightKey);
        if (one.mayEqual(other)) {
            return;
        } else if (one.hasNestedColumn() || other.hasNestedColumn()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the left key is a " + one + " and the right key a " + other
                            + "; nested values are compared by position, so give both the same type with"
                            + " toRows(schema), or join on their fields");
        }
        throw JoinKeyCasts.mismatch(site.toString(), one.toString(), other.toString());
    }

    /** The type is unknown if the input is, or if a branch or a further column may decide the key's class. */
    private static JoinKeyType exampleKey(Dataset<?> rows, SerializableFunction<?, ?> function) {
        Schema schema = SchemaLineage.of(rows.node).orElse(null);
        Analysis analysis = FunctionReads.of(function);
        if (!analysis.isPure() || analysis.branches()) {
            return JoinKeyType.UNKNOWN;
        }
        PartsRead read = analysis.read(PartsRead.ALL);
        if (schema == null) {
            return exampleListKey(function, read);
        }
        int columnsRead = read.isAll() ? schema.size() : read.parts().size();
        // A key that is computed from the content of a nested column has no known class, so that column is then null.
        JoinKeyType key = exampleKey(schema, function, true);
        if (!key.hasNestedColumn()) {
            key = exampleKey(schema, function, false);
        }
        return key.width() == columnsRead ? key : JoinKeyType.UNKNOWN;
    }

    /** Returns the key of an example record if it contains a list. {@link JoinKeyCasts} checks the other keys. */
    private static JoinKeyType exampleListKey(SerializableFunction<?, ?> function, PartsRead read) {
        if (!FieldType.of(function).has(Class::isInterface)) {
            return JoinKeyType.UNKNOWN;
        }
        try {
            Object input = SerializedLambdas.of(function)
                    .map(lambda -> MethodType.fromMethodDescriptorString(
                            lambda.getInstantiatedMethodType(),
                            function.getClass().getClassLoader()))
                    .map(method -> ExampleValues.of(method.parameterType(0), read))
                    .orElse(null);
            JoinKeyType key = input == null
                    ? JoinKeyType.UNKNOWN
                    : JoinKeyType.of(Projections.untyped(function).apply(input), new IdentityHashMap<>());
            return key.hasSequence() && key.width() == fieldsRead(read) ? key : JoinKeyType.UNKNOWN;
        } catch (Exception | AssertionError invalidExample) {
            return JoinKeyType.UNKNOWN;
        }
    }

    private static int fieldsRead(PartsRead read) {
        return Math.max(
                1,
                read.parts().values().stream().mapToInt(RowJoinKeys::fieldsRead).sum());
    }

    /** Returns the key of an example row, whose nested columns are empty or else null. */
    private static JoinKeyType exampleKey(Schema schema, SerializableFunction<?, ?> function, boolean hasNested) {
        try {
            Object[] values = new Object[schema.size()];
            Arrays.setAll(values, i -> example(schema.column(i).type(), hasNested));
            Row row = Row.of(schema, values);
            IdentityHashMap<Object, ColumnType> nested = new IdentityHashMap<>();
            for (int i = 0; i < schema.size(); i++) {
                if (row.get(i) != null && JoinKeyType.isNested(schema.column(i).type())) {
                    nested.put(row.get(i), schema.column(i).type());
                }
            }
            return JoinKeyType.of(keyOf(row, function), nested);
        } catch (Exception | AssertionError invalidExample) {
            return JoinKeyType.UNKNOWN;
        }
    }

    /** Applies a key function to an example. Each string that it reads as an enum becomes a constant's name. */
    private static Object keyOf(Row example, SerializableFunction<?, ?> function) throws Exception {
        try {
            return Projections.untyped(function).apply(example);
        } catch (UnknownConstantException unknown) {
            if (!ExampleValues.scalar(String.class).equals(example.get(unknown.column()))) {
                throw unknown;
            }
            Enum<?> constant = (Enum<?>) unknown.type().getEnumConstants()[0];
            return keyOf(example.with(unknown.column(), constant.name()), function);
        }
    }

    private static Object example(ColumnType type, boolean hasNested) {
        if (hasNested && JoinKeyType.isNested(type)) {
            return type.javaClass() == List.class ? List.of() : Map.of();
        } else if (type.precision() > 0) {
            return BigDecimal.valueOf(1, type.scale());
        }
        return Number.class.isAssignableFrom(type.javaClass()) ? (Object) 1L : ExampleValues.scalar(type.javaClass());
    }
}
