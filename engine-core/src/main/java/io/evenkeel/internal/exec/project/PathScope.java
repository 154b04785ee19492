package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * What the paths of a {@link VectorizedFunction}, or those through one of its {@linkplain Decision.Enters regions}, read and
 * compute. Confined to the task's thread.
 *
 * @param resultForm its columns before {@code firstColumn} are known to be copied from the input
 * @param results receives the other columns
 */
record PathScope(RowForm input, RowForm resultForm, int firstColumn, MergedResults results) {

    static PathScope of(RowForm input, RowForm resultForm, int firstColumn) {
        List<Class<?>> types =
                Arrays.stream(resultForm.types()).skip(firstColumn).toList();
        return new PathScope(input, resultForm, firstColumn, new MergedResults(types));
    }

    /** Returns the input for {@link LambdaAnalyzer#traceRegions}. */
    static RowForm withSkipped(RowForm argument, List<RowForm> values) {
        return Struct.pair(argument, new RowForm.Elements(Object[].class, values));
    }

    /** Returns the number of computed columns. */
    int width() {
        return results.columns();
    }

    /** Returns the scope within a region that has values of some types. */
    PathScope inside(List<Class<?>> types) {
        ResultForms layout = new ResultForms(0);
        return of(input, ResultForms.nested(types.stream().map(layout::ofType).toList()), 0);
    }

    /**
     * Returns the scope after a region, whose values follow the columns of the input.
     *
     * @param number identifies the region within the function, and is larger than that of any earlier one. Paths share the results
     *     of equal expressions, so the values of different regions must be different parts of the input.
     */
    PathScope after(PathScope region, int number) {
        List<RowForm> skipped = new ArrayList<>(input.parts().get(1).parts());
        while (skipped.size() < number) {
            skipped.add(new RowForm.Unread());
        }
        skipped.add(region.resultForm.moved(input.columns().length()));
        return new PathScope(withSkipped(input.parts().get(0), skipped), resultForm, firstColumn, results);
    }

    /** Returns the columns of this scope's input, followed by its merged results for a number of rows. */
    Vector[] appendResults(Vector[] columns, int rows) {
        int first = input.columns().length();
        Vector[] all = Arrays.copyOf(columns, first + width());
        System.arraycopy(results.merge(rows), 0, all, first, width());
        return all;
    }
}
