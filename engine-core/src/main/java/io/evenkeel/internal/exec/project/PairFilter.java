package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.Vector;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure predicate on pairs of rows from two sets of vectors. It never calls the predicate, so the caller may
 * also pass pairs that a loop would not have reached. Confined to the task's thread.
 */
public final class PairFilter {

    private final int leftWidth;
    private final PickedColumns pairs;

    /** Null once it has given up. */
    private @Nullable ColumnFunction evaluator;

    private PairFilter(int leftWidth, RowForm form, SerializablePredicate<Object> predicate) {
        this.leftWidth = leftWidth;
        this.pairs = new PickedColumns(form.columns().length());
        this.evaluator = ComputedFilter.evaluator(form, predicate);
    }

    /** Returns the filter for a predicate of {@code Pair(left row, right row)}; empty if it is impure or may capture mutable state. */
    @SuppressWarnings("unchecked") // the form describes pairs
    public static Optional<PairFilter> of(RowForm left, RowForm right, SerializablePredicate<?> predicate) {
        int leftWidth = left.columns().length();
        RowForm form = RowForm.Struct.pair(left, right.moved(leftWidth));
        return FunctionKey.of(predicate).isPresent()
                        && LambdaAnalyzer.analyze(predicate, form).isPure()
                ? Optional.of(new PairFilter(leftWidth, form, (SerializablePredicate<Object>) predicate))
                : Optional.empty();
    }

    /** Returns whether {@link #test} has returned null, as it then does for all pairs. */
    public boolean hasGivenUp() {
        return evaluator == null;
    }

    /**
     * Tests at most a batch of pairs.
     *
     * @return a word for each pair that is 0 where the predicate is false, valid until the next call; null if the
     *     predicate has to be called, for example because it throws for one of the pairs
     */
    public long @Nullable [] test(Vector[] left, int[] leftPositions, Vector[] right, int[] rightPositions, int count) {
        pairs.pick(0, leftWidth, left, leftPositions, count);
        pairs.pick(leftWidth, pairs.vectors.length, right, rightPositions, count);
        Vector[] outcome;
        try {
            outcome = evaluator == null ? null : evaluator.compute(pairs.vectors, count, pairs.allRows, count);
        } catch (LinkageError e) {
            outcome = null; // a static initialiser has failed, on a path that no call may take
        }
        if (outcome == null) {
            evaluator = null;
            return null;
        }
        return outcome[0].words(count);
    }
}
