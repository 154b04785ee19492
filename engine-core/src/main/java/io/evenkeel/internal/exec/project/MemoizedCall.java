package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LookupTable;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.VectorWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates nested JDK calls that have no kernel, such as {@code YearMonth.from(day).toString()}. It calls them once for each
 * combination of their inputs while these repeat, and then for each row. The rest of the function stays vectorised either way.
 * Confined to the task's thread.
 */
final class MemoizedCall {
    /** The limit for the distinct strings of one input, which rises by the second size for each entry of a table. */
    private static final int MAX_STRING_BYTES = 1 << 19;

    private static final int BYTES_PER_ENTRY = 32;

    private final FunctionResources resources;
    private final CallTree tree;
    private final CallResults results;

    /** The registers of the current path that the calls read, in the order in which the tree numbers them. */
    private final Vector[] inputs;

    private final List<InternedStrings> interners = new ArrayList<>();
    private CallTree.Operand call;

    /** Null once the methods are called for each row. */
    private @Nullable MemoizedColumns memo;

    private MemoizedCall(ExpressionCompiler compiler, Expression expression, CallTree tree) {
        int entries = tableEntries(expression);
        long maxBytes = MAX_STRING_BYTES + (long) BYTES_PER_ENTRY * MemoizedColumns.affordable(entries);
        this.resources = compiler.resources;
        this.tree = tree;
        this.results = new CallResults(expression.type(), VectorWriter.Usage.FLAT);
        this.inputs = new Vector[tree.width()];
        this.call = tree.interpreted();
        for (int input = 0; input < inputs.length; input++) {
            interners.add(new InternedStrings(input, maxBytes));
        }
        if (resources.reserveMemo(entries > Batch.MAX_ROWS ? new BitSet() : columnsRead(compiler, expression))) {
            memo = MemoizedColumns.ofValues(tree.inputs(), results.types(), this::compute);
            memo.expectValues(entries);
        } else {
            callEachRow();
        }
    }

    /** All paths of a function that make the same calls share them, with their memo. */
    static RowForm compile(ExpressionCompiler compiler, Expression expression) {
        CallTree tree = new CallTree(compiler, expression);
        MemoizedCall known = compiler.resources.calls.get(tree.calls());
        MemoizedCall shared = known != null ? known : new MemoizedCall(compiler, expression, tree);
        compiler.resources.calls.put(tree.calls(), shared);
        Vector[] own = Vector.array(shared.results.types().size());
        return shared.results.addStep(compiler, (registers, count) -> {
            tree.gather(registers, shared.inputs);
            Vector[] found = shared.run(count);
            for (int i = 0; i < own.length; i++) {
                own[i].pick(found[i], compiler.resources.allRows, 0, count);
            }
            return own;
        });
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

    private Vector[] run(int count) {
        if (memo != null) {
            for (int input = 0; input < inputs.length; input++) {
                inputs[input] = interners.get(input).run(inputs, count);
            }
            Vector[] found = memo.compute(inputs, count, resources.allRows, count);
            if (found != null) {
                return found;
            }
            callEachRow();
        }
        return compute(inputs, count, resources.allRows, count);
    }

    private void callEachRow() {
        resources.callForEachRow(tree.calls());
        call = tree.compiled();
        memo = null;
    }

    private Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        results.nextBatch(rows);
        for (int i = 0; i < count; i++) {
            results.store(call.get(registers, positions[i]), positions[i]);
        }
        return results.vectors();
    }
}
