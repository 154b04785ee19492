package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.Value;
import java.math.BigDecimal;
import java.util.function.LongBinaryOperator;

/** Compiles the tests of a trace into steps that are {@link VectorProgram.Instruction}s. Confined to one thread. */
final class WordTests {
    private final ExpressionCompiler compiler;
    private final VectorProgram program;

    WordTests(ExpressionCompiler compiler) {
        this.compiler = compiler;
        this.program = compiler.program;
    }

    /** Returns a register that is 0 where a test fails. */
    int compile(Decision.Test test) {
        if (test instanceof Decision.IsNull isNull) {
            return isOn(Decision.EQUAL, program.mapWith(compiler.presence((RowForm) isNull.value()), 0, Long::compare));
        } else if (test instanceof Decision.Related times) {
            return isOn(times.sides(), order(compiler.operand(times.value()), compiler.operand(times.other())));
        } else if (test instanceof Decision.Compared compared) {
            return isOn(compared.sides(), order(compared));
        }
        throw new NotVectorizableException();
    }

    /** The sides are ascending bits for the orders -1, 0, 1 and 2. */
    private int isOn(int sides, int order) {
        return program.mapWith(order, sides, (sign, bits) -> bits >>> (sign + 1) & 1);
    }

    /** The {@code compareTo} of times has no kernel, since it returns more than a sign. */
    private int order(Decision.Compared test) {
        if (test.constant().equals(0L)
                && test.value() instanceof Value.Expression call
                && call.name().endsWith(".compareTo")
                && Decision.Related.TIMES.contains(call.operands().get(0).type())) {
            return order(
                    compiler.compile(call.operands().get(0)),
                    compiler.compile(call.operands().get(1)));
        }
        return order(compiler.operand(test.value()), compiler.constant(test.constant()));
    }

    /** Returns the register of the sign of a difference, which is 2 for NaN. */
    @SuppressWarnings("ReferenceEquality") // logical types are singletons
    private int order(RowForm left, RowForm right) {
        if (left instanceof RowForm.Column one && right instanceof RowForm.Column other) {
            boolean areDoubles = one.type() == double.class && other.type() == double.class;
            NotVectorizableException.unless(
                    areDoubles || (ComparisonKernels.INTEGERS.contains(one.type()) && other.type() == long.class));
            return program.map(one.number(), other.number(), areDoubles ? WordTests::orderOfDoubles : Long::compare);
        } else if (left instanceof RowForm.Logical one
                && right instanceof RowForm.Logical other
                && one.type() == other.type()) {
            return one.valueType() == BigDecimal.class
                    ? new DecimalKernels(compiler).order(one, other)
                    : orderOfTimes(one, other);
        }
        throw new NotVectorizableException();
    }

    /** The words of times are far from the limits of a long, so their difference does not overflow. */
    private int orderOfTimes(RowForm.Logical left, RowForm.Logical right) {
        NotVectorizableException.unless(Decision.Related.TIMES.contains(left.valueType()));
        LongBinaryOperator sign = (one, other) -> Long.signum(one - other);
        int first = program.map(left.first(), right.first(), sign);
        return left.second() < 0
                ? first
                : program.map(
                        first,
                        program.map(left.second(), right.second(), sign),
                        (high, low) -> Long.signum(2 * high + low));
    }

    private static long orderOfDoubles(long leftBits, long rightBits) {
        double left = Double.longBitsToDouble(leftBits);
        double right = Double.longBitsToDouble(rightBits);
        return left < right ? -1 : left > right ? 1 : left == right ? 0 : 2;
    }
}
