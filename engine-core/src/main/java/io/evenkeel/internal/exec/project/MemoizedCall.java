package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LookupTable;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Evaluates nested JDK calls that have no kernel, such as {@code YearMonth.from(day).toString()}, by reflection and once
 * for each combination of their inputs. The evaluation ends if the inputs hardly repeat. Confined to the task's thread.
 */
final class MemoizedCall {
    /** Computes a value of one row as an object. */
    @FunctionalInterface
    interface Operand {
        Object get(Vector[] registers, int row);
    }

    /** The limit for the distinct strings of one input, which rises by the second size for each entry of a table. */
    private static final int MAX_STRING_BYTES = 1 << 19;

    private static final int BYTES_PER_ENTRY = 32;

    private final List<RowForm> inputs = new ArrayList<>();
    private final Operand call;
    private final CallResults results;

    private MemoizedCall(ExpressionCompiler compiler, Expression expression, int entries) {
        long maxBytes = MAX_STRING_BYTES + (long) BYTES_PER_ENTRY * MemoizedColumns.affordable(entries);
        this.call = invocation(compiler, expression, form -> addInput(compiler.program, form, maxBytes));
        this.results = new CallResults(expression.type(), VectorWriter.Usage.FLAT);
    }

    static RowForm compile(ExpressionCompiler compiler, Expression expression) {
        int entries = tableEntries(expression);
        compiler.resources.reserveMemo(entries > Batch.MAX_ROWS ? new BitSet() : columnsRead(compiler, expression));
        return new MemoizedCall(compiler, expression, entries).addSteps(compiler, entries);
    }

    /** Returns the size of the largest table that the calls look up, which predicts the number of their inputs. */
    private static int tableEntries(Value value) {
        if (value instanceof Expression call) {
            return call.operands().stream()
                    .mapToInt(MemoizedCall::tableEntries)
                    .max()
                    .orElse(0);
        }
        return value instanceof Value.Captured constant
                ? LookupTable.keysOf(constant.object()).size()
                : 0;
    }

    /** Returns the columns of the batch that the calls read without a kernel in between. */
    private static BitSet columnsRead(ExpressionCompiler compiler, Value value) {
        BitSet columns =
                value instanceof Value.Input input ? compiler.find(input).columns() : new BitSet();
        if (value instanceof Expression call && compiler.kernel(call).isEmpty()) {
            call.operands().forEach(operand -> columns.or(columnsRead(compiler, operand)));
        }
        return columns;
    }

    /** Returns the registers from which the calls read an input. */
    private RowForm addInput(VectorProgram program, RowForm form, long maxBytes) {
        RowForm input = form instanceof Column column && column.type() == String.class
                ? new Column(program.add(new InternedStrings(column.number(), maxBytes)), String.class)
                : form;
        inputs.add(input);
        return input;
    }

    private RowForm addSteps(ExpressionCompiler compiler, int expectedInputs) {
        MemoizedColumns memo = MemoizedColumns.ofValues(inputs, results.types(), this::compute);
        memo.expectValues(expectedInputs);
        int[] allRows = compiler.resources.allRows;
        return results.addStep(compiler, (registers, count) -> {
            Vector[] found = memo.compute(registers, count, allRows, count);
            if (found == null) {
                throw new NotVectorizableException();
            }
            return found;
        });
    }

    /**
     * Returns the call of an expression's method.
     *
     * @param inputs gets each value in registers that the call needs, and returns the registers to read it from
     */
    static Operand invocation(ExpressionCompiler compiler, Expression expression, UnaryOperator<RowForm> inputs) {
        Method method = expression.method();
        if (method == null) {
            throw new NotVectorizableException();
        }
        List<Operand> operands = new ArrayList<>();
        expression.operands().forEach(value -> operands.add(operand(compiler, value, inputs)));
        Operand receiver = Modifier.isStatic(method.getModifiers()) ? null : operands.remove(0);
        return (registers, row) -> {
            Object[] arguments = new Object[operands.size()];
            for (int i = 0; i < arguments.length; i++) {
                arguments[i] = operands.get(i).get(registers, row);
            }
            try {
                Object result = method.invoke(receiver == null ? null : receiver.get(registers, row), arguments);
                NotVectorizableException.unless(result != null);
                return result;
            } catch (ReflectiveOperationException e) {
                throw new NotVectorizableException();
            }
        };
    }

    private static Operand operand(ExpressionCompiler compiler, Value value, UnaryOperator<RowForm> inputs) {
        if (ExpressionCompiler.isLiteral(value)) {
            Object constant = ExpressionCompiler.literal(value);
            return (registers, row) -> constant;
        } else if (value instanceof Expression nested && compiler.kernel(nested).isEmpty()) {
            return invocation(compiler, nested, inputs);
        }
        return operand(inputs.apply(compiler.compile(value)));
    }

    /** Returns the objects of a value in registers. */
    static Operand operand(RowForm form) {
        if (form instanceof Logical words) {
            return (registers, row) -> words.type()
                    .make(
                            registers[words.first()].get(row),
                            words.second() < 0 ? 0 : registers[words.second()].get(row));
        }
        int register = ((Column) form).number();
        if (form.valueType() == String.class) {
            return (registers, row) -> Objects.requireNonNull(registers[register].value(row));
        }
        PrimitiveKind kind = PrimitiveKind.of(form.valueType());
        return (registers, row) -> kind.boxed(registers[register].get(row));
    }

    private Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        results.nextBatch(rows);
        for (int i = 0; i < count; i++) {
            results.store(call.get(registers, positions[i]), positions[i]);
        }
        return results.vectors();
    }
}
