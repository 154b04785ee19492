package io.evenkeel.internal.lambda;

import static io.evenkeel.internal.lambda.ExpressionBuilder.method;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.ColumnType;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Models how a {@code Row} converts the values that it takes and returns. In a trace a conversion becomes an expression, which fails
 * where the row would. Each method returns null for a conversion that it does not understand. Confined to one thread.
 */
final class ColumnCasts {
    private final Findings findings;
    private final ValueOperations values;

    ColumnCasts(Findings findings, ValueOperations values) {
        this.findings = findings;
        this.values = values;
    }

    /** Returns the value that a row has in a column. */
    @Nullable
    Value column(Value row, String name) {
        return RowExpressions.schemaOf(row, findings::shapeOf)
                        .filter(schema -> schema.has(name))
                        .isPresent()
                ? RowExpressions.columnOf(row, name, this::inputColumn)
                : null;
    }

    /** Creating a row of the input rescales its decimals. */
    private @Nullable Value inputColumn(Input row, String name) {
        InputShape shape = Objects.requireNonNull(findings.shapeOf(row));
        Input column = findings.typed(row.column(name));
        return shape.hasTypedColumn(name)
                ? column
                : toColumn(column, Objects.requireNonNull(shape.schema()).typeOf(name));
    }

    /** Returns a value as a column of a type holds it. Except in a trace, that is a part of the input which needs no conversion. */
    @Nullable
    Value toColumn(Value value, ColumnType type) {
        ExpressionBuilder expressions = findings.expressions();
        boolean isKnown = value instanceof Input input ? findings.shapeOf(input) != null : expressions != null;
        if (!isKnown || value == Special.NULL) {
            return isKnown ? value : null;
        } else if (!ConstantClasses.isValue(value.type()) || !ConstantClasses.isValue(type.javaClass())) {
            return null;
        }
        Value converted = toClass(value, type.javaClass());
        if (converted == null || type.precision() == 0) {
            return converted;
        }
        return unlessNull(
                converted,
                builder -> builder.operator(
                        Value.Expression.TYPED_DECIMAL,
                        BigDecimal.class,
                        converted,
                        new Value.Constant(type.precision(), int.class),
                        new Value.Constant(type.scale(), int.class)));
    }

    /** Returns the result of {@code get(name, type)} for the value of a column, and a class that is not primitive. */
    @Nullable
    Value toClass(Value value, Class<?> type) {
        if (value == Special.NULL || type.isAssignableFrom(value.type())) {
            return value;
        }
        Value converted = unlessNull(value, builder -> number(value, type, builder));
        return converted == null ? null : values.convert(converted, type);
    }

    /** Applies a conversion in a trace. Null stays null. */
    private @Nullable Value unlessNull(Value value, Function<ExpressionBuilder, @Nullable Value> conversion) {
        ExpressionBuilder expressions = findings.expressions();
        if (expressions == null) {
            return null;
        } else if (!findings.isNullable(value)) {
            return conversion.apply(expressions);
        }
        return value == Special.NULL || (value instanceof Input input && findings.shapeOf(input) != null)
                ? Special.NULL
                : null;
    }

    private @Nullable Value number(Value value, Class<?> type, ExpressionBuilder expressions) {
        if (value.type() == Integer.class && (type == Long.class || type == Double.class)) {
            return values.convert(value, type == Long.class ? long.class : double.class);
        } else if (!isInteger(value) || (type != Integer.class && type != BigDecimal.class)) {
            return null;
        }
        Method exact = type == Integer.class
                ? method(Math.class, "toIntExact", long.class)
                : method(BigDecimal.class, "valueOf", long.class);
        return expressions.invocation(exact, List.of(values.convert(value, long.class)));
    }

    /** Returns the result of a getter such as {@code getLong}, which fails for null. Only {@code getDouble} rounds. */
    @Nullable
    Value toPrimitive(Value value, Class<?> type) {
        if (findings.isNullable(value)) {
            return null;
        }
        boolean isWidened = isInteger(value) && (type == long.class || type == double.class);
        ExpressionBuilder expressions = findings.expressions();
        if (expressions != null && value.type() == BigDecimal.class && type == double.class) {
            return expressions.invocation(method(BigDecimal.class, "doubleValue"), List.of(value));
        }
        Value boxed = isWidened ? value : toClass(value, Primitives.box(type));
        return boxed == null ? null : values.convert(boxed, type);
    }

    /** Returns the result of a conversion that is not understood. The column for a boxed number needs to know that it may be null. */
    Value unknown(Class<?> type) {
        Value value = new Value.Computed(type);
        return Primitives.unbox(type) == type ? value : values.merge(value, Special.NULL);
    }

    private static boolean isInteger(Value value) {
        return value.type() == Integer.class || value.type() == Long.class;
    }
}
