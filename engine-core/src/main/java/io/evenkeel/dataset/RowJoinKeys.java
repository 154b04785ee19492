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
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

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
        KeyShape one = exampleKey(left, leftKey);
        KeyShape other = one.equals(KeyShape.UNKNOWN) ? one : exampleKey(right, rightKey);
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

    /** The shape is unknown if the input is, or the function reads further columns, which may decide the key's class. */
    private static KeyShape exampleKey(Dataset<?> rows, SerializableFunction<?, ?> function) {
        Schema schema = SchemaLineage.of(rows.node).orElse(null);
        Analysis analysis = FunctionReads.of(function);
        if (!analysis.isPure()) {
            return KeyShape.UNKNOWN;
        }
        PartsRead read = analysis.read(PartsRead.ALL);
        if (schema == null) {
            return exampleListKey(function, read);
        }
        int columnsRead = read.isAll() ? schema.size() : read.parts().size();
        // A key that is computed from the content of a nested column has no known class, so that column is then null.
        KeyShape key = exampleKey(schema, function, RowJoinKeys::emptyExample);
        if (!key.hasNestedColumn()) {
            key = exampleKey(schema, function, RowJoinKeys::example);
        }
        return key.width() == columnsRead ? key : KeyShape.UNKNOWN;
    }

    /** Returns the key of an example record if it contains a list. {@link JoinKeyCasts} checks the other keys. */
    private static KeyShape exampleListKey(SerializableFunction<?, ?> function, PartsRead read) {
        if (!FieldType.of(function).has(Class::isInterface)) {
            return KeyShape.UNKNOWN;
        }
        try {
            Object input = SerializedLambdas.of(function)
                    .map(lambda -> MethodType.fromMethodDescriptorString(
                            lambda.getInstantiatedMethodType(),
                            function.getClass().getClassLoader()))
                    .map(method -> ExampleValues.of(method.parameterType(0), read))
                    .orElse(null);
            KeyShape key = input == null
                    ? KeyShape.UNKNOWN
                    : KeyShape.of(Projections.untyped(function).apply(input), new IdentityHashMap<>());
            return key.hasSequence() && key.width() == fieldsRead(read) ? key : KeyShape.UNKNOWN;
        } catch (Exception | AssertionError invalidExample) {
            return KeyShape.UNKNOWN;
        }
    }

    private static int fieldsRead(PartsRead read) {
        return Math.max(
                1,
                read.parts().values().stream().mapToInt(RowJoinKeys::fieldsRead).sum());
    }

    /** Returns the key of an example row. */
    private static KeyShape exampleKey(
            Schema schema, SerializableFunction<?, ?> function, Function<ColumnType, Object> examples) {
        try {
            Row row = Row.of(
                    schema,
                    schema.columns().stream()
                            .map(Schema.Column::type)
                            .map(examples)
                            .toArray());
            IdentityHashMap<Object, ColumnType> nested = new IdentityHashMap<>();
            for (int i = 0; i < schema.size(); i++) {
                if (row.get(i) != null && KeyShape.isNested(schema.column(i).type())) {
                    nested.put(row.get(i), schema.column(i).type());
                }
            }
            return KeyShape.of(Projections.untyped(function).apply(row), nested);
        } catch (Exception | AssertionError invalidExample) {
            return KeyShape.UNKNOWN;
        }
    }

    /** Returns an {@link #example}, or a nested value without content. */
    private static Object emptyExample(ColumnType type) {
        if (!KeyShape.isNested(type)) {
            return example(type);
        }
        return type.javaClass() == List.class ? List.of() : Map.of();
    }

    private static Object example(ColumnType type) {
        if (type.precision() > 0) {
            return BigDecimal.valueOf(1, type.scale());
        }
        return Number.class.isAssignableFrom(type.javaClass()) ? (Object) 1L : ExampleValues.scalar(type.javaClass());
    }
}
