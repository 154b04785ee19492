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
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a join of {@link Row}s whose key columns can never be equal, or are structs whose fields are in different orders.
 * The class of {@code row.get(name)} follows only from the schema, so a pure key function is applied to an example row.
 * Lists of the fields of a record are checked in the same way, because their element classes are erased. Stateless.
 */
@SuppressWarnings("NullAway") // null stands for a value of any type
final class RowJoinKeys {

    /** A key that is a row or a list. */
    private record Composite(String name, List<?> parts) {

        /** A list of one element may come from splitting the example string, and have another size for other rows. */
        boolean hasUnknownSize() {
            return name.equals("List") && parts.size() == 1;
        }
    }

    private RowJoinKeys() {}

    static void requireComparable(
            CallSite site,
            Dataset<?> left,
            SerializableFunction<?, ?> leftKey,
            Dataset<?> right,
            SerializableFunction<?, ?> rightKey) {
        Object one = exampleKey(left, leftKey);
        Object other = one == null ? null : exampleKey(right, rightKey);
        if (mayBeEqual(one, other)) {
            return;
        } else if (Stream.concat(leaves(one), leaves(other)).anyMatch(ColumnType.class::isInstance)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the left key is a " + describe(one) + " and the right key a " + describe(other)
                            + "; nested values are compared by position, so give both the same type with"
                            + " toRows(schema), or join on their fields");
        }
        throw JoinKeyCasts.mismatch(site.toString(), describe(one), describe(other));
    }

    /** Returns null if the input is unknown, or the function reads further columns, which may decide the key's class. */
    private static @Nullable Object exampleKey(Dataset<?> rows, SerializableFunction<?, ?> function) {
        Schema schema = SchemaLineage.of(rows.node).orElse(null);
        Analysis analysis = FunctionReads.of(function);
        if (!analysis.isPure()) {
            return null;
        }
        PartsRead read = analysis.read(PartsRead.ALL);
        if (schema == null) {
            return exampleListKey(function, read);
        }
        int columnsRead = read.isAll() ? schema.size() : read.parts().size();
        // A key that is computed from the content of a nested column has no known class, so that column is then null.
        Object key = exampleKey(schema, function, RowJoinKeys::emptyExample);
        if (leaves(key).noneMatch(ColumnType.class::isInstance)) {
            key = exampleKey(schema, function, RowJoinKeys::example);
        }
        return leaves(key).count() == columnsRead ? key : null;
    }

    /** Returns the key of an example record if it contains a list. {@link JoinKeyCasts} checks the other keys. */
    private static @Nullable Object exampleListKey(SerializableFunction<?, ?> function, PartsRead read) {
        if (!FieldType.of(function).has(Class::isInterface)) {
            return null;
        }
        try {
            Object input = SerializedLambdas.of(function)
                    .map(lambda -> MethodType.fromMethodDescriptorString(
                            lambda.getInstantiatedMethodType(),
                            function.getClass().getClassLoader()))
                    .map(method -> ExampleValues.of(method.parameterType(0), read))
                    .orElse(null);
            Object key = input == null
                    ? null
                    : withTypes(Projections.untyped(function).apply(input), new IdentityHashMap<>());
            return hasList(key) && leaves(key).count() == fieldsRead(read) ? key : null;
        } catch (Exception | AssertionError invalidExample) {
            return null;
        }
    }

    private static boolean hasList(Object key) {
        return key instanceof Composite
                || (key instanceof Pair<?, ?> pair && (hasList(pair.key()) || hasList(pair.value())));
    }

    private static int fieldsRead(PartsRead read) {
        return Math.max(
                1,
                read.parts().values().stream().mapToInt(RowJoinKeys::fieldsRead).sum());
    }

    /** Returns the key of an example row. The {@link ColumnType} of a nested column stands for its value. */
    private static @Nullable Object exampleKey(
            Schema schema, SerializableFunction<?, ?> function, Function<ColumnType, Object> examples) {
        try {
            Row row = Row.of(schema, types(schema).stream().map(examples).toArray());
            IdentityHashMap<Object, ColumnType> nested = new IdentityHashMap<>();
            for (int i = 0; i < schema.size(); i++) {
                if (row.get(i) != null && isNested(schema.column(i).type())) {
                    nested.put(row.get(i), schema.column(i).type());
                }
            }
            return withTypes(Projections.untyped(function).apply(row), nested);
        } catch (Exception | AssertionError invalidExample) {
            return null;
        }
    }

    private static Object withTypes(Object key, IdentityHashMap<Object, ColumnType> nested) {
        if (nested.containsKey(key)) {
            return nested.get(key);
        } else if (key instanceof Pair<?, ?> pair) {
            return Pair.of(withTypes(pair.key(), nested), withTypes(pair.value(), nested));
        }
        List<?> parts = components(key);
        return parts == null
                ? key
                : new Composite(
                        key instanceof Row ? "Row" : "List",
                        parts.stream().map(part -> withTypes(part, nested)).toList());
    }

    private static List<ColumnType> types(Schema schema) {
        return schema.columns().stream().map(Schema.Column::type).toList();
    }

    private static boolean isNested(ColumnType type) {
        return type.fields().isPresent() || !type.arguments().isEmpty();
    }

    /** Returns an {@link #example}, or a nested value without content. */
    private static Object emptyExample(ColumnType type) {
        if (!isNested(type)) {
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

    /** Returns the components of a key; null if it is a single value. */
    private static List<?> components(Object key) {
        if (key instanceof Pair<?, ?> pair) {
            return Arrays.asList(pair.key(), pair.value());
        } else if (key instanceof Row row) {
            return row.values();
        } else if (key instanceof Composite composite) {
            return composite.parts();
        }
        return key instanceof List<?> list ? list : null;
    }

    private static Stream<Object> leaves(Object key) {
        List<?> parts = components(key);
        return parts == null ? Stream.of(key) : parts.stream().flatMap(RowJoinKeys::leaves);
    }

    private static boolean mayBeEqual(Object one, Object other) {
        if (!isKnown(one) || !isKnown(other)) {
            return true;
        } else if (one instanceof ColumnType type) {
            return other instanceof ColumnType otherType
                    ? typesMayBeEqual(type, otherType)
                    : other instanceof Composite && type.javaClass() != Map.class;
        } else if (other instanceof ColumnType) {
            return mayBeEqual(other, one);
        } else if (one instanceof Composite first
                && other instanceof Composite second
                && first.parts().size() != second.parts().size()) {
            return first.hasUnknownSize() || second.hasUnknownSize();
        }
        List<?> left = components(one);
        List<?> right = components(other);
        if (left == null || right == null) {
            return one.getClass() == other.getClass()
                    || (one instanceof Number && other instanceof Number)
                    || (one instanceof Enum && other instanceof Enum);
        }
        boolean areAlike = left.size() == right.size() && (one instanceof Pair) == (other instanceof Pair);
        for (int i = 0; areAlike && i < left.size(); i++) {
            areAlike = mayBeEqual(left.get(i), right.get(i));
        }
        return areAlike;
    }

    private static boolean typesMayBeEqual(ColumnType one, ColumnType other) {
        if (!isNested(one) || !isNested(other)) {
            return mayBeEqual(isNested(one) ? one : example(one), isNested(other) ? other : example(other));
        }
        List<ColumnType> left = one.fields().map(RowJoinKeys::types).orElse(one.arguments());
        List<ColumnType> right = other.fields().map(RowJoinKeys::types).orElse(other.arguments());
        boolean areAlike =
                one.javaClass() == other.javaClass() && left.size() == right.size() && !movesField(one, other);
        for (int i = 0; areAlike && i < left.size(); i++) {
            areAlike = typesMayBeEqual(left.get(i), right.get(i));
        }
        return areAlike;
    }

    /** Returns whether two structs have a field of one name at different positions. */
    private static boolean movesField(ColumnType one, ColumnType other) {
        Schema left = one.fields().orElse(Schema.of());
        Schema right = other.fields().orElse(Schema.of());
        return left.names().stream().anyMatch(name -> right.has(name) && right.indexOf(name) != left.indexOf(name));
    }

    private static boolean isKnown(Object key) {
        return key != null
                && (key instanceof Number
                        || key instanceof ColumnType
                        || components(key) != null
                        || ExampleValues.scalar(key.getClass()) != null);
    }

    private static String describe(Object key) {
        List<?> parts = components(key);
        if (key instanceof ColumnType type) {
            return type.toString();
        } else if (parts == null) {
            return key == null ? "Object" : key.getClass().getSimpleName();
        }
        return (key instanceof Composite composite ? composite.name() : "Pair")
                + parts.stream().map(RowJoinKeys::describe).toList();
    }
}
