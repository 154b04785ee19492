package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.RelatedRows;
import io.evenkeel.internal.exec.project.RelatedRows.Relation;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.lambda.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The outcomes of a reduce function that chooses one of two rows only by comparing the same fields of both. It has an entry for each
 * combination of the signs of these comparisons, which is proven by {@link RelatedRows}. It holds for
 * rows in which the fields are not null. Immutable.
 *
 * @param fields the indexes of the compared components, those of strings last
 * @param replaces a bit for each combination, set if the function returns its second argument. Its index has a ternary digit for
 *     each field, the first one highest: 0, 1 or 2 if the first argument is below, equal to or above the second.
 */
record SelectionTable(Class<?> rows, List<Integer> fields, int replaces) {
    static final int SIGNS = 3;

    private static final int MAX_FIELDS = 3;

    private static final List<Relation> RELATIONS = List.of(Relation.BELOW, Relation.EQUAL, Relation.ABOVE);

    /** Returns the table; empty if the function does anything else. */
    static Optional<SelectionTable> of(Selection.Proven selection) {
        List<String> accessors = PartsRead.accessors(selection.rows());
        PartsRead read = ((PrunedParts) selection.rank()).read();
        List<Integer> fields = IntStream.range(0, accessors.size())
                .filter(field -> read.parts().containsKey(accessors.get(field)))
                .boxed()
                .sorted(Comparator.comparing(field -> isString(selection.rows(), field)))
                .toList();
        if (fields.size() > MAX_FIELDS) {
            return Optional.empty();
        }
        int replaces = 0;
        for (int combination = 0; combination < Math.pow(SIGNS, fields.size()); combination++) {
            Optional<Boolean> outcome = outcome(selection, fields, combination);
            if (outcome.isEmpty()) {
                return Optional.empty();
            }
            replaces |= outcome.get() ? 1 << combination : 0;
        }
        return Optional.of(new SelectionTable(selection.rows(), fields, replaces));
    }

    /** Returns whether the outcome for some signs of the first fields depends on the others. */
    boolean dependsOnRest(int leading, int combinationsOfRest) {
        int all = (1 << combinationsOfRest) - 1;
        int outcomes = replaces >> (leading * combinationsOfRest) & all;
        return outcomes != 0 && outcomes != all;
    }

    /** Returns the number of fields that are strings. */
    int strings() {
        return (int) fields.stream().filter(field -> isString(rows, field)).count();
    }

    private static boolean isString(Class<?> rows, int field) {
        return RecordShape.of(rows).components().get(field).type() == String.class;
    }

    /** Returns whether the function returns the second row for a combination; empty if that is not proven. */
    private static Optional<Boolean> outcome(Selection.Proven selection, List<Integer> fields, int combination) {
        RowForm.Struct form = RowForm.Struct.of(RecordShape.of(selection.rows()));
        RelatedRows rows = new RelatedRows(form);
        for (int i = fields.size() - 1, rest = combination; i >= 0; i--, rest /= SIGNS) {
            rows = rows.with(form.parts().get(fields.get(i)), RELATIONS.get(rest % SIGNS));
        }
        RelatedRows.Outcome outcome =
                rows.apply(selection.function(), type -> SerializedLambdas.isCreatedBy(selection.function(), type));
        return outcome instanceof RelatedRows.Returns result
                        && result.value() instanceof Value.Input row
                        && row.path().size() == 1
                ? Optional.of(row.path().contains(PartsRead.VALUE))
                : Optional.empty();
    }
}
