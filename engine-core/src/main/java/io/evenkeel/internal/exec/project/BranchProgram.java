package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.stream.Stream;

/** Evaluates one test of a {@link Trace}, and splits the rows by its outcome. Confined to the task's thread. */
final class BranchProgram {
    private final ExpressionCompiler compiler;

    /** The register that is 0 where the test fails, or where it holds if it is a null test. */
    private final int marks;

    private final boolean isNullTest;
    private int[] marked = {};
    private int[] unmarked = {};

    BranchProgram(ExpressionCompiler compiler, Decision.Test test) {
        this.compiler = compiler;
        this.isNullTest = test instanceof Decision.IsNull;
        this.marks =
                test instanceof Decision.IsNull isNull ? compiler.presence((RowForm) isNull.value()) : outcome(test);
    }

    /** Returns the values that a test compares. */
    static Stream<InputShape> operands(Decision.Test test) {
        if (test instanceof Decision.Related related) {
            return Stream.of(related.value(), related.other());
        }
        return Stream.ofNullable(
                test instanceof Decision.Compared compared
                        ? compared.value()
                        : test instanceof Decision.Matches matches ? matches.value() : null);
    }

    private int outcome(Decision.Test test) {
        Decision.Test onRegisters;
        if (test instanceof Decision.Compared compared) {
            onRegisters =
                    new Decision.Compared(compiler.operand(compared.value()), compared.constant(), compared.sides());
        } else if (test instanceof Decision.Related related) {
            onRegisters = new Decision.Related(
                    compiler.operand(related.value()), compiler.operand(related.other()), related.sides());
        } else if (test instanceof Decision.Matches matches) {
            onRegisters = new Decision.Matches(compiler.operand(matches.value()), matches.match(), matches.constant());
        } else {
            throw new NotVectorizableException();
        }
        ComparisonKernels.Kernel kernel =
                VectorizedFilter.kernel(onRegisters).orElseThrow(NotVectorizableException::new);
        Vector own = new Vector();
        return compiler.program.add((registers, count) -> {
            NotVectorizableException.unless(kernel.test(registers, count, own.open(count)));
            return own;
        });
    }

    /** Returns for how many of the rows at some positions the test holds. */
    int split(Vector[] columns, int[] positions, int count) {
        Vector words = compiler.program.run(columns, positions, count)[marks];
        int found = !words.hasZero(count)
                ? count
                : words.isConstant() ? 0 : partition(words.words(count), positions, count);
        return isNullTest ? count - found : found;
    }

    /** Returns the positions with one outcome, if the last rows had both. */
    int[] positions(boolean holds) {
        return holds == isNullTest ? unmarked : marked;
    }

    private int partition(long[] words, int[] positions, int count) {
        if (marked.length < count) {
            marked = new int[Batch.MAX_ROWS];
            unmarked = new int[Batch.MAX_ROWS];
        }
        int found = 0;
        for (int row = 0; row < count; row++) {
            marked[found] = positions[row];
            unmarked[row - found] = positions[row];
            found += (int) (-words[row] >>> (Long.SIZE - 1));
        }
        return found;
    }
}
