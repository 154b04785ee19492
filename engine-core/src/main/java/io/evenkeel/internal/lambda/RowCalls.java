package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.lang.reflect.Method;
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
        ColumnCasts casts = new ColumnCasts(findings, values);
        Value column = isGetter(method) ? typedColumn(method, arguments, findings, casts) : null;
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
            return values.bounded(changed(changed, arguments, findings, casts));
        }
        Schema schema =
                method.getDeclaringClass() == Row.class && method.getName().equals("of")
                        ? constant(arguments.get(0), Schema.class)
                        : null;
        if (schema != null && schema.size() > 0) {
            return values.bounded(created(schema, arguments.get(1), findings, casts));
        }
        findings.mayThrow();
        boolean isNarrow = method.getDeclaringClass() == Row.class && readsSomeColumns(method, arguments, findings);
        arguments.subList(isNarrow ? 1 : 0, arguments.size()).forEach(findings::consume);
        return method.getDeclaringClass() == Row.class && method.getName().equals("get") && !namesClass(method)
                ? new Value.ColumnValue()
                : casts.unknown(resultType(method, arguments));
    }

    private static Optional<Schema> schemaOf(Value row, Findings findings) {
        return RowExpressions.schemaOf(row, findings::shapeOf);
    }

    /** Returns the result of {@code Row.of}. Only a trace knows the elements of its array. */
    private static Value created(Schema schema, Value array, Findings findings, ColumnCasts casts) {
        ExpressionBuilder expressions = findings.expressions();
        List<Value> elements = expressions == null ? List.of() : expressions.formats.takeElements(array);
        if (elements.size() != schema.size()) {
            findings.consume(array);
            findings.mayThrow();
        }
        Value row = RowExpressions.EMPTY;
        for (int i = 0; i < schema.size(); i++) {
            Schema.Column column = schema.column(i);
            Value value = i < elements.size() ? casts.toColumn(elements.get(i), column.type()) : null;
            if (value == null) {
                findings.mayThrow();
            }
            row = new Value.ChangedRow(row, column.name(), null, new Value.Captured(column.type()), value);
        }
        return row;
    }

    /** Records the effects of a change. With a known schema, neither renaming a column nor copying one of its type can fail. */
    private static Value changed(Value.ChangedRow change, List<Value> arguments, Findings findings, ColumnCasts casts) {
        ColumnType type = schemaOf(change, findings)
                .map(schema -> schema.typeOf(change.column()))
                .orElse(null);
        if (type != null && change.former() != null) {
            return change;
        }
        Value value = type == null ? null : casts.toColumn(arguments.get(arguments.size() - 1), type);
        if (value == null) {
            findings.mayThrow();
            arguments.subList(1, arguments.size()).forEach(findings::consume);
            // Whatever the schema, a column that is given with its type has this value if the call returns.
            ColumnType given =
                    type == null && arguments.size() == 4 ? constant(arguments.get(2), ColumnType.class) : null;
            if (given == null || !(arguments.get(3) instanceof Value.Input input)) {
                return change;
            }
            value = casts.toColumn(input, given);
        }
        return new Value.ChangedRow(change.row(), change.column(), null, change.columnType(), value);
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

    /** Returns the result of a getter that cannot fail, or in a trace fails only with an expression; otherwise null. */
    private static @Nullable Value typedColumn(
            Method method, List<Value> arguments, Findings findings, ColumnCasts casts) {
        String name = constant(arguments.get(1), String.class);
        Value column = name == null ? null : casts.column(arguments.get(0), name);
        if (column == null) {
            return null;
        } else if (method.getName().equals("isNull")) {
            findings.inspect(column);
            return findings.captured(findings.path != null && findings.path.isNull(column), boolean.class);
        } else if (method.getReturnType().isPrimitive()) {
            return casts.toPrimitive(column, method.getReturnType());
        } else if (method.getParameterCount() == 1) {
            return casts.toClass(column, method.getReturnType());
        }
        Class<?> named = constant(arguments.get(2), Class.class);
        if (named != null && namesClass(method)) {
            return casts.toClass(column, Primitives.box(named));
        }
        Class<?> elements = findings.elementType(column);
        return elements != null && named != null && named.isAssignableFrom(elements) ? column : null;
    }

    /** Returns a class of the results of a call. */
    private static Class<?> resultType(Method method, List<Value> arguments) {
        Class<?> named = namesClass(method) ? constant(arguments.get(2), Class.class) : null;
        return named == null ? method.getReturnType() : Primitives.box(named);
    }

    private static boolean namesClass(Method method) {
        return isGetter(method) && method.getName().equals("get") && method.getParameterCount() == 2;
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
                || isColumnValue(argument)
                || (parameter.isArray() && argument instanceof Value.Instance array && JdkCalls.isInert(array));
    }

    /** Returns whether a row can take a value without calling code of the user. */
    static boolean isColumnValue(Value value) {
        return value instanceof Value.Choice choice
                ? choice.alternatives().stream().allMatch(RowCalls::isColumnValue)
                : value == Special.NULL
                        || value instanceof Value.ColumnValue
                        || JdkCalls.isImmutable(value.type())
                        || value.type() == Row.class;
    }
}
