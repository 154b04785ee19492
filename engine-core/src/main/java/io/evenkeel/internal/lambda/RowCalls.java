package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Models the methods of {@code Row}, {@code Schema} and {@code ColumnType}. These classes are immutable, and call user code only to
 * convert from and to the program's objects. Stateless.
 */
final class RowCalls {
    /** The methods of {@code Row} that read only the column that their first argument names. */
    private static final Set<String> COLUMN_GETTERS = Set.of(
            "get",
            "isNull",
            "getString",
            "getDecimal",
            "getRow",
            "getList",
            "getBoolean",
            "getInt",
            "getLong",
            "getDouble");

    private RowCalls() {}

    /** Interprets a call whose target is a method of one of these classes. */
    static Value call(Method method, List<Value> arguments, Findings findings, ValueOperations values) {
        Value column = isGetter(method) ? typedColumn(method, arguments, findings, values) : null;
        if (column != null) {
            return column;
        } else if (arguments.size() == 2 && arguments.get(1) instanceof Value.Names literal) {
            return values.bounded(narrowed(
                    new Value.NarrowedRow(
                            arguments.get(0), literal.names(), method.getName().equals("drop")),
                    findings));
        }
        boolean isPure = !method.getName().equals("to")
                && IntStream.range(0, method.getParameterCount())
                        .allMatch(i -> isInert(
                                method.getParameterTypes()[i],
                                arguments.get(arguments.size() - method.getParameterCount() + i)));
        if (!isPure) {
            String name = method.getDeclaringClass().getSimpleName() + '.' + method.getName();
            return findings.unknown("calls " + name, arguments, method.getReturnType());
        }
        Value.ChangedRow changed =
                method.getDeclaringClass() == Row.class ? changedRow(method.getName(), arguments) : null;
        if (changed != null) {
            return values.bounded(changed(changed, arguments, findings));
        }
        findings.mayThrow();
        boolean isNarrow = method.getDeclaringClass() == Row.class && readsSomeColumns(method, arguments, findings);
        return values.compute(
                resultType(method, arguments),
                arguments.subList(isNarrow ? 1 : 0, arguments.size()).toArray(Value[]::new));
    }

    /** Returns the schema of a row of the input after any changes; empty if it is not known. */
    private static Optional<Schema> schemaOf(Value row, Findings findings) {
        if (row instanceof Value.ChangedRow change) {
            return schemaOf(change.row(), findings).flatMap(change::schema);
        } else if (row instanceof Value.NarrowedRow some) {
            return schemaOf(some.row(), findings).flatMap(some::schema);
        }
        return Optional.ofNullable(row instanceof Input input ? findings.shapeOf(input) : null)
                .map(InputShape::schema);
    }

    /** Records the effects of a change. With a known schema, neither renaming a column nor copying one of its type can fail. */
    private static Value changed(Value.ChangedRow change, List<Value> arguments, Findings findings) {
        ColumnType type = schemaOf(change, findings)
                .map(schema -> schema.typeOf(change.column()))
                .orElse(null);
        if (type != null && change.former() != null) {
            return change;
        }
        Value value = type == null ? null : unconverted(arguments.get(arguments.size() - 1), type, findings);
        if (value != null) {
            return new Value.ChangedRow(change.row(), change.column(), null, change.columnType(), value);
        }
        findings.mayThrow();
        arguments.subList(1, arguments.size()).forEach(findings::consume);
        return change;
    }

    /** Returns a value that a column of a type is known to take as it is; otherwise null. */
    private static @Nullable Value unconverted(Value value, ColumnType type, Findings findings) {
        ExpressionBuilder expressions = findings.expressions();
        boolean isKnown = value instanceof Input input ? findings.shapeOf(input) != null : expressions != null;
        if (isKnown && value == Special.NULL) {
            return value;
        } else if (!isKnown || value.type() != type.javaClass() || !ConstantClasses.isValue(value.type())) {
            return null;
        }
        return type.precision() == 0 ? value : expressions == null ? null : typedDecimal(value, type, expressions);
    }

    private static @Nullable Value typedDecimal(Value value, ColumnType type, ExpressionBuilder expressions) {
        return expressions.operator(
                Value.Expression.TYPED_DECIMAL,
                BigDecimal.class,
                value,
                new Value.Constant(type.precision(), int.class),
                new Value.Constant(type.scale(), int.class));
    }

    /** Returns the result of {@code select} or {@code drop}. With a known schema, both are a selection that cannot fail. */
    private static Value narrowed(Value.NarrowedRow call, Findings findings) {
        Optional<Schema> schema = schemaOf(call, findings);
        if (schema.isEmpty()) {
            findings.mayThrow();
            return call;
        }
        return new Value.NarrowedRow(call.row(), schema.get().names(), false);
    }

    private static boolean isGetter(Method method) {
        return method.getDeclaringClass() == Row.class
                && COLUMN_GETTERS.contains(method.getName())
                && method.getParameterTypes()[0] == String.class;
    }

    /** Returns the result of a getter that neither converts its column nor can fail; otherwise null. */
    private static @Nullable Value typedColumn(
            Method method, List<Value> arguments, Findings findings, ValueOperations values) {
        String name = constant(arguments.get(1), String.class);
        if (name == null || !(arguments.get(0) instanceof Input row)) {
            return null;
        }
        InputShape shape = findings.shapeOf(row);
        if (shape == null) {
            return null;
        } else if (!shape.hasTypedColumn(name)) {
            return resultType(method, arguments) == BigDecimal.class
                            || (method.getReturnType() == Object.class && !namesClass(method))
                    ? decimalColumn(row, shape.schema(), name, findings)
                    : null;
        }
        Input column = findings.typed(row.part(PartsRead.column(name), Object.class));
        if (method.getName().equals("isNull")) {
            findings.inspect(column);
            return findings.captured(findings.isNullable(column), boolean.class); // a constant only on a path
        }
        boolean namesClass = namesClass(method);
        Class<?> result = namesClass ? constant(arguments.get(2), Class.class) : method.getReturnType();
        boolean isUnchanged = result != null
                && (result.isPrimitive()
                        ? !namesClass && column.type() == Primitives.box(result) && !findings.isNullable(column)
                        : result.isAssignableFrom(column.type()));
        return isUnchanged ? values.convert(column, method.getReturnType()) : null;
    }

    /** Returns a class of the results of a call. */
    private static Class<?> resultType(Method method, List<Value> arguments) {
        Class<?> named = namesClass(method) ? constant(arguments.get(2), Class.class) : null;
        return named == null ? method.getReturnType() : Primitives.box(named);
    }

    private static boolean namesClass(Method method) {
        return isGetter(method) && method.getName().equals("get") && method.getParameterCount() == 2;
    }

    /** Returns in a trace the value of a column of decimals, provided that the row does not rescale it; otherwise null. */
    private static @Nullable Value decimalColumn(Input row, @Nullable Schema schema, String name, Findings findings) {
        ExpressionBuilder expressions = findings.expressions();
        Input column = findings.typed(row.part(PartsRead.column(name), Object.class));
        if (expressions == null
                || schema == null
                || column.type() != BigDecimal.class
                || schema.typeOf(name).precision() == 0) {
            return null;
        }
        return findings.isNullable(column) ? Special.NULL : typedDecimal(column, schema.typeOf(name), expressions);
    }

    /** Returns the result of {@code with} or {@code rename} for constant names; otherwise null. */
    private static Value.@Nullable ChangedRow changedRow(String method, List<Value> arguments) {
        boolean renames = method.equals("rename");
        String column = renames || method.equals("with") ? constant(arguments.get(1), String.class) : null;
        String newName = renames ? constant(arguments.get(2), String.class) : column;
        return column == null || newName == null
                ? null
                : new Value.ChangedRow(
                        arguments.get(0),
                        newName,
                        renames ? column : null,
                        arguments.size() == 4 ? arguments.get(2) : null,
                        null);
    }

    private static <T> @Nullable T constant(Value value, Class<T> type) {
        return value instanceof Value.Captured known && known.type() == type ? type.cast(known.object()) : null;
    }

    /** Records what a method of a row reads of it. Returns false if that may be any column. */
    private static boolean readsSomeColumns(Method method, List<Value> arguments, Findings findings) {
        String name = method.getName();
        if (name.equals("select")) {
            findings.selects(arguments.get(0));
            return true;
        } else if (isGetter(method)) {
            findings.read(arguments.get(0), Findings.column(arguments.get(1)));
            return true;
        }
        return name.equals("schema");
    }

    private static boolean isInert(Class<?> parameter, Value argument) {
        return parameter == Class.class
                || JdkCalls.isImmutable(parameter)
                || ConstantClasses.isRowOrSchema(parameter)
                || JdkCalls.isImmutable(argument.type())
                || argument == Special.NULL
                || (parameter == String[].class && argument instanceof Value.Instance array && array.isLocal());
    }
}
