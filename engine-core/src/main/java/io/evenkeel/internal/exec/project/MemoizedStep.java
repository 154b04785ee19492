package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs a kernel once for each combination of its operands as long as they repeat, and then for each row. Its strings share a
 * dictionary until then. Confined to the task's thread.
 */
final class MemoizedStep implements VectorProgram.Step {
    private final ColumnFunction kernel;
    private final DeclinedRows declined;
    private final int[] allRows;
    private @Nullable MemoizedColumns memo;

    private MemoizedStep(@Nullable MemoizedColumns memo, ColumnFunction kernel, FunctionResources resources) {
        this.kernel = kernel;
        this.declined = resources.declined;
        this.allRows = resources.allRows;
        this.memo = memo;
    }

    /** @param kernel computes one column of the type from the registers, and never returns null */
    static Column compile(ExpressionCompiler compiler, Expression expression, Class<?> type, ColumnFunction kernel) {
        List<RowForm> inputs = expression.operands().stream()
                .filter(operand -> !ExpressionCompiler.isLiteral(operand))
                .map(compiler::compile)
                .toList();
        MemoizedColumns memo =
                compiler.resources.tryReserveMemo() ? MemoizedColumns.ofValues(inputs, List.of(type), kernel) : null;
        return new Column(compiler.program.add(new MemoizedStep(memo, kernel, compiler.resources)), type);
    }

    @Override
    public Vector run(Vector[] registers, int count) {
        long version = declined.version();
        Vector[] known = memo == null ? null : memo.compute(registers, count, allRows, count);
        // The memo would return the placeholder of a declined row for all equal ones.
        if (known != null && declined.version() == version) {
            return known[0];
        }
        memo = null;
        return Objects.requireNonNull(kernel.compute(registers, count, allRows, count))[0];
    }
}
