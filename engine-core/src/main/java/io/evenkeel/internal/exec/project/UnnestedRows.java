package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the function of a {@code flatMap} on vectors, for rows of one form. It applies a {@link VectorizedFunction} to their
 * {@link ElementPairs}. Confined to the task's thread.
 */
public final class UnnestedRows {
    private final ElementPairs elements;
    private final RowForm elementForm;
    private final VectorizedFunction function;

    /** Null if a row can have several pairs, for each of which the function would be called. */
    private final @Nullable RejectingCalls calls;

    private final RecordLoops results;

    /** Selects the pairs that have a result, by the first column. */
    private final List<RowWork.Step> selection;

    /** The columns of the rows followed by those of the elements. */
    private final Vector[] pairs;

    private boolean selects;

    private UnnestedRows(
            ColumnRows rows,
            ElementPairs elements,
            SerializableFunction<Object, Object> expansion,
            RowForm resultForm) {
        this.elements = elements;
        this.elementForm = elements.elementForm();
        RowForm both = Struct.pair(rows.records().form(), elementForm.moved(rows.columns().length));
        this.function = new VectorizedFunction(
                both,
                answers -> LambdaAnalyzer.trace(expansion, both, elements.traversed(), answers),
                Struct.pair(new Column(0, int.class), resultForm),
                0);
        this.calls = elements instanceof IndexPairs indexes && indexes.areSingle()
                ? new RejectingCalls(
                        rows.records().assembler(),
                        expansion,
                        resultForm.columns().length())
                : null;
        if (calls != null) {
            function.fallBackTo(calls);
        }
        this.results = rows.records().on(resultForm);
        this.selection = new PendingSteps(List.of(RowWork.Step.selecting(0, results)));
        this.pairs = Vector.array(rows.columns().length + elementForm.columns().length());
    }

    /** Returns the evaluator for results like an example; empty unless they are single values or records of such. */
    public static Optional<UnnestedRows> of(
            ColumnRows rows, ElementPairs elements, SerializableFunction<Object, Object> expansion, Object example) {
        try {
            return Optional.of(new UnnestedRows(rows, elements, expansion, new ResultForms(1).like(example)));
        } catch (NotVectorizableException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the elements of the open batch have the form that it was created for. */
    public boolean takesElements() {
        return elements.elementForm().equals(elementForm);
    }

    /** Returns the results of the last pairs, or null if the function has to be called. */
    public @Nullable ColumnRows evaluate(ColumnRows rows) {
        int size = elements.size;
        int width = rows.columns().length;
        for (int column = 0; column < pairs.length; column++) {
            int number = column;
            pairs[column].defer(
                    column < width
                            ? into -> into.pick(elements.parentColumn(rows, number), elements.parents, 0, size)
                            : into -> elements.load(number - width, into));
        }
        Vector[] columns = function.compute(pairs, size, function.resources.allRows, size);
        if (calls != null) {
            calls.finish(columns != null);
        }
        if (columns == null) {
            return null;
        }
        ColumnRows all = new ColumnRows(results, columns, size, null);
        // Later steps are planned anew whenever the pending ones change, so the selection stays once it was needed.
        selects |= !columns[0].isAlwaysSet();
        return selects ? all.with(columns, selection, results) : all;
    }

    /** Returns whether one of the last pairs has a result. */
    public static boolean hasResult(ColumnRows results, int pair) {
        return results.columns()[0].get(pair) != 0;
    }

    /** Returns the position of the row of one of the last pairs. */
    public int parent(int pair) {
        return elements.parents[pair];
    }
}
