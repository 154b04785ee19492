package io.evenkeel.internal.column;

import io.evenkeel.internal.codec.MethodCode;
import io.evenkeel.internal.codec.MethodCode.Instruction;
import io.evenkeel.internal.column.RowForm.Column;
import io.evenkeel.internal.column.RowForm.Elements;
import io.evenkeel.internal.column.RowForm.Made;
import io.evenkeel.internal.column.RowForm.Perhaps;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds how the rows that a function gives lie in columns, by following its code along each of its ways. What it only takes out
 * of a row, and puts into records, stays in its column. What it computes, and only computes, gets a new one. Confined to one thread.
 */
final class Projection {
    /** The number of a column that is not there yet. */
    static final int COMPUTED = -1;

    /** Functions that hold or call others are followed so far, and for so many instructions: ways double with each branch. */
    private static final int MOST_DEPTH = 24;

    private static final int MOST_INSTRUCTIONS = 4_000;

    /** The columns that are computed with; null where nothing may be computed. */
    private final @Nullable BitSet used;

    private int instructions;

    /** Something that the function holds. */
    record Held(@Nullable Object value) {}

    private Projection(@Nullable BitSet used) {
        this.used = used;
    }

    /** How the rows that a function gives are made of the same columns; nothing if it does anything else. */
    static Optional<RowForm> of(Object function, RowForm rows) {
        return Optional.ofNullable(new Projection(null).apply(function, rows, 0));
    }

    /**
     * The same where some columns are {@link #COMPUTED}. Their types are what the code suggests; null may come all the same.
     *
     * @param used gets the columns that are looked into
     */
    static Optional<RowForm> computing(Object function, RowForm rows, BitSet used) {
        return Optional.ofNullable(new Projection(used).apply(function, rows, 0));
    }

    /** Counts an instruction; false if there were too many. */
    boolean goesOn(int depth) {
        return depth <= MOST_DEPTH && ++instructions <= MOST_INSTRUCTIONS;
    }

    boolean mayCompute() {
        return used != null;
    }

    /** Notes that something is computed with; false if it is no single value. */
    boolean use(Object value) {
        Object there = value instanceof Perhaps perhaps ? perhaps.form() : value;
        if (used != null && there instanceof Column column && column.number() != COMPUTED) {
            used.set(column.number());
        }
        return used != null && (there instanceof Column || there instanceof Held);
    }

    @Nullable
    RowForm apply(Object function, RowForm rows, int depth) {
        if (function instanceof ElementAt element) {
            return rows instanceof Elements array ? array.parts().get(element.place()) : null;
        } else if (function instanceof SomeComponents some) {
            return rows instanceof Made record && some.isOf(record.shape().type()) ? record.of(some.read()) : rows;
        }
        ClassLoader loader = function.getClass().getClassLoader();
        Optional<SerializedLambda> lambda = FunctionKey.lambda(function);
        if (lambda.isPresent()) {
            return apply(lambda.get(), new ProjectedCode(this, loader, depth), rows);
        }
        return FunctionReads.method(function.getClass())
                .flatMap(method ->
                        MethodCode.of(function.getClass(), method.getName(), Type.getMethodDescriptor(method)))
                .map(code -> new ProjectedCode(this, loader, depth)
                        .follow(code.instructions(), Map.of(0, new Held(function), 1, rows)))
                .orElse(null);
    }

    private static @Nullable RowForm apply(SerializedLambda lambda, ProjectedCode code, RowForm rows) {
        boolean isStatic = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic;
        Type[] parameters = Type.getArgumentTypes(lambda.getImplMethodSignature());
        int held = lambda.getCapturedArgCount();
        if (isStatic
                ? parameters.length != held + 1
                : lambda.getImplMethodKind() != MethodHandleInfo.REF_invokeVirtual || held + parameters.length > 0) {
            return null;
        } else if (isStatic
                && parameters[held].getSort() < Type.ARRAY
                && !(rows instanceof Column column
                        && Type.getType(column.type()).equals(parameters[held]))) {
            return null; // a number is converted on its way there
        }
        List<Object> arguments = new ArrayList<>();
        for (int i = 0; i < held; i++) {
            arguments.add(new Held(lambda.getCapturedArg(i)));
        }
        arguments.add(rows);
        return code.call(
                new Instruction(
                        isStatic ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL,
                        lambda.getImplClass(),
                        lambda.getImplMethodName(),
                        lambda.getImplMethodSignature(),
                        -1,
                        false),
                arguments);
    }

    /** The form of what is one of two; null if there is none. */
    @Nullable
    RowForm either(RowForm one, RowForm other) {
        if (one.equals(other)) {
            return one;
        } else if (one instanceof Made first
                && other instanceof Made second
                && first.shape().type() == second.shape().type()) {
            List<RowForm> parts = new ArrayList<>();
            for (int i = 0; i < first.parts().size(); i++) {
                RowForm part = either(first.parts().get(i), second.parts().get(i));
                if (part == null) {
                    return null;
                }
                Class<?> declared = first.shape().components().get(i).type();
                parts.add(as(part, declared));
            }
            return new Made(first.shape(), parts);
        }
        return use(one) && use(other)
                ? new Column(COMPUTED, typeOf(one) == typeOf(other) ? typeOf(one) : Object.class)
                : null;
    }

    /** The same where it becomes a value of a type, which says what a computed one is that nothing was known of. */
    static RowForm as(RowForm form, Class<?> type) {
        return form instanceof Column column
                        && column.number() == COMPUTED
                        && (type.isPrimitive() || column.type() == Object.class)
                ? new Column(COMPUTED, type)
                : form;
    }

    /** What values of a form are, where they are there. */
    static Class<?> typeOf(Object form) {
        return form instanceof Perhaps perhaps
                ? typeOf(perhaps.form())
                : form instanceof Column column
                        ? column.type()
                        : form instanceof Made made
                                ? made.shape().type()
                                : form instanceof Elements array ? array.type() : Object.class;
    }
}
