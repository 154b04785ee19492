package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure function on vectors, without calling it and without creating objects. Its branches split the rows of a
 * batch, as SQL's {@code CASE} does, and each path computes its expressions for only its own rows. A path is {@linkplain
 * LambdaAnalyzer#trace traced} and compiled when the first row takes it.
 *
 * <p>It gives up if a row takes a path that is not understood, or an operation would throw or overflow. The function is then
 * called, which defines the result and reports any failure. Confined to the task's thread.
 */
final class VectorizedFunction implements ColumnFunction {
    /** These limits bound the memory and the time of the analysis. */
    private static final int MAX_PATHS = 12;

    private static final int MAX_NODES = 64;
    private static final int MAX_COLUMNS = 64;

    private final RowForm form;
    private final SerializableFunction<Object, Object> function;
    private final ComputedColumns computed;
    private final ColumnFunction called;
    private final Dictionary literals = Dictionary.of(Concatenation.STRINGS);
    private final MergedResults results;
    private @Nullable Node root;
    private int paths;
    private int nodes;

    /** @param called computes the same columns by calling the function */
    VectorizedFunction(
            RowForm form,
            SerializableFunction<Object, Object> function,
            ComputedColumns computed,
            ColumnFunction called) {
        this.form = form;
        this.function = function;
        this.computed = computed;
        this.called = called;
        this.results = new MergedResults(computed.types());
    }

    /** Returns whether it is worth trying. A compiled loop over primitives alone is faster than several passes. */
    static boolean pays(RowForm form, ComputedColumns computed) {
        return computed.types().size() <= MAX_COLUMNS
                && (MemoizedFilter.createsObjects(form, computed.used())
                        || form instanceof RowForm.Elements
                        || !computed.types().stream().allMatch(Class::isPrimitive));
    }

    @Override
    public Vector @Nullable [] compute(Vector[] columns, int rows, int[] positions, int count) {
        try {
            results.clear();
            if (count > 0) {
                root = root == null ? new Node(List.of(), trace(List.of())) : root;
                root.evaluate(columns, rows, positions, count);
            }
            return results.merge(rows);
        } catch (NotVectorizableException | ArithmeticException e) {
            return null;
        }
    }

    private Trace trace(List<Boolean> answers) {
        NotVectorizableException.unless(++paths <= MAX_PATHS);
        return LambdaAnalyzer.trace(function, form, answers);
    }

    /** The rest of the function after some answers to its tests. */
    private final class Node {
        private final List<Boolean> answers;
        private final Trace trace;
        private @Nullable ResultProgram result;
        private @Nullable BranchProgram branch;
        private @Nullable Node ifTrue;
        private @Nullable Node ifFalse;

        Node(List<Boolean> answers, Trace trace) {
            NotVectorizableException.unless(++nodes <= MAX_NODES);
            this.answers = answers;
            this.trace = trace;
            ExpressionCompiler compiler = new ExpressionCompiler(form, literals);
            if (answers.size() >= trace.tests().size()) {
                result = new ResultProgram(compiler, trace, computed);
            } else if (!(trace.tests().get(answers.size()) instanceof Decision.Initialized)) {
                branch = new BranchProgram(compiler, trace.tests().get(answers.size()));
            }
        }

        void evaluate(Vector[] columns, int rows, int[] positions, int count) {
            BranchProgram test = branch;
            if (result != null) {
                results.add(result.run(columns, positions, count), positions, count);
            } else if (test == null) {
                // One call initialises the class, on behalf of a row that would do so anyway.
                NotVectorizableException.unless(ifTrue != null || called.compute(columns, rows, positions, 1) != null);
                next(true).evaluate(columns, rows, positions, count);
            } else {
                int holding = test.split(columns, positions, count);
                if (holding == 0 || holding == count) {
                    next(holding > 0).evaluate(columns, rows, positions, count);
                } else {
                    next(true).evaluate(columns, rows, test.positions(true), holding);
                    next(false).evaluate(columns, rows, test.positions(false), count - holding);
                }
            }
        }

        private Node next(boolean answer) {
            Node known = answer ? ifTrue : ifFalse;
            return known != null ? known : addNext(answer);
        }

        private Node addNext(boolean answer) {
            List<Boolean> longer =
                    Stream.concat(answers.stream(), Stream.of(answer)).toList();
            if (answer) {
                ifTrue = new Node(longer, trace(longer));
                return ifTrue;
            }
            ifFalse = new Node(longer, trace);
            return ifFalse;
        }
    }
}
