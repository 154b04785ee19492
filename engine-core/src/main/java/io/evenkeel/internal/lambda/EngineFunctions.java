package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.lambda.Value.Computed;
import io.evenkeel.internal.lambda.Value.Input;
import io.evenkeel.internal.lambda.Value.Special;
import io.evenkeel.record.Row;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** The engine's own functions that mean more to the analysis than their bytecode shows. Stateless. */
final class EngineFunctions {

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

    /** Those of them that return the column's value unchanged if it has their type. */
    private static final Set<String> TYPED_GETTERS =
            Set.of("getString", "getBoolean", "getInt", "getLong", "getDouble");

    private EngineFunctions() {}

    /** Returns the result of such a function; empty if its bytecode is to be followed. */
    static Optional<Value> apply(Object function, Value argument, Findings findings, ValueOperations values) {
        if (function instanceof PrunedParts some) {
            findings.read(argument, some.read());
            return Optional.of(Computed.UNKNOWN);
        }
        if (function instanceof Reflective) {
            return Optional.of(findings.unknown("reads rows by reflection", List.of(argument), Row.class));
        }
        if (function instanceof StateFunction state) {
            findings.read(argument, PartsRead.ALL);
            findings.mayThrow();
            return Optional.of(new Computed(state.resultType()));
        }
        if (!(argument instanceof Input input) || findings.isNullable(input)) {
            return Optional.empty();
        }
        if (function instanceof ElementAt element) {
            Input part = input.part(PartsRead.element(element.place()), Object.class);
            return findings.shapeOf(part) == null ? Optional.empty() : Optional.of(findings.typed(part));
        }
        if (function instanceof ComponentAt component && input.type().isRecord()) {
            Class<?> type = RecordShape.of(input.type())
                    .components()
                    .get(component.index())
                    .type();
            Input part = input.part(PartsRead.accessors(input.type()).get(component.index()), type);
            return Optional.of(values.convert(findings.typed(part), Object.class));
        }
        if (function instanceof ComponentSelection selection && selection.isOf(input.type())) {
            List<String> accessors = PartsRead.accessors(input.type());
            List<Value> parts = new ArrayList<>();
            BitSet selected = selection.read();
            for (RecordShape.Component component : RecordShape.of(input.type()).components()) {
                parts.add(
                        selected.get(parts.size())
                                ? findings.typed(input.part(accessors.get(parts.size()), component.type()))
                                : Special.UNREAD);
            }
            return Optional.of(values.struct(input.type(), parts));
        }
        return Optional.empty();
    }

    /** Returns whether a method makes a deep copy. That reads everything, and following its recursion would use up the budget. */
    static boolean isDeepCopy(Method method) {
        return method.getDeclaringClass() == ValueCopier.class && !Modifier.isStatic(method.getModifiers());
    }

    /**
     * Returns the result of a method of {@code Row}, {@code Schema} or {@code ColumnType}. These classes are immutable, and call user
     * code only to convert from and to the program's objects.
     */
    static Value onRow(Method method, List<Value> arguments, Findings findings, ValueOperations values) {
        if (TYPED_GETTERS.contains(method.getName())
                && findings.path == null
                && arguments.get(0) instanceof Input row
                && arguments.get(1) instanceof Value.Captured name) {
            Input column = findings.typed(row.part(PartsRead.column((String) name.object()), Object.class));
            Class<?> result = method.getReturnType();
            if (column.type() == Primitives.box(result) && !(result.isPrimitive() && findings.isNullable(column))) {
                return values.convert(column, result);
            }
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
        findings.mayThrow();
        boolean isNarrow = method.getDeclaringClass() == Row.class && readsSomeColumns(method, arguments, findings);
        return values.compute(
                method.getReturnType(),
                arguments.subList(isNarrow ? 1 : 0, arguments.size()).toArray(Value[]::new));
    }

    /** Records what a method of a row reads of it. Returns false if that may be any column. */
    private static boolean readsSomeColumns(Method method, List<Value> arguments, Findings findings) {
        String name = method.getName();
        if (name.equals("select")) {
            findings.selects(arguments.get(0));
            return true;
        } else if (COLUMN_GETTERS.contains(name) && method.getParameterTypes()[0] == String.class) {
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
