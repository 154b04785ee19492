package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.Decision.Branch;
import io.evenkeel.internal.lambda.Decision.IsNull;
import io.evenkeel.internal.lambda.Decision.Match;
import io.evenkeel.internal.lambda.Decision.Matches;
import io.evenkeel.internal.lambda.Decision.Outcome;
import io.evenkeel.internal.lambda.Decision.Test;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.vector.StringMatcher;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Evaluates the string tests of a filter on the bytes of a batch, and marks the rows that may pass. The filter is called only for
 * these, so no string is created for the others. Confined to the task's thread.
 */
final class StringPrefilter {
    /** After a batch in which more than half of the rows may pass, so many are not examined. */
    private static final int PAUSE_BATCHES = 32;

    private final Decision decision;
    private final RowWork.Step step;
    private final Map<Test, StringMatcher> matchers = new HashMap<>();
    private final Vector candidates = new Vector();

    /** Two buffers for each level of the decision. */
    private final List<Vector> buffers = new ArrayList<>();

    private int pause;

    /** The filter on rows that are null unless they are marked. */
    private record IfMarked(SerializablePredicate<Object> filter) implements SerializablePredicate<Object> {
        @Override
        public boolean test(Object row) throws Exception {
            return row != null && filter.test(row);
        }
    }

    private StringPrefilter(Decision decision, RowWork.Step step) {
        this.decision = decision;
        this.step = step;
        decision.tests().forEach(test -> {
            if (test instanceof Matches matches) {
                Match match = matches.match();
                matchers.put(
                        test,
                        new StringMatcher(
                                matches.constant(),
                                match == Match.EQUALS || match == Match.STARTS_WITH,
                                match == Match.EQUALS || match == Match.ENDS_WITH));
            }
        });
    }

    /** Returns the prefilter for rows like these; empty unless the filter is their first step and tests strings. */
    static Optional<StringPrefilter> of(ColumnRows rows, SerializablePredicate<Object> filter) {
        RowForm form = rows.records().form();
        if (!rows.steps().isEmpty()
                || !rows.reads().rules().eliminatesCalls()
                || form.isNullable()
                || !Arrays.asList(form.types()).contains(String.class)) {
            return Optional.empty();
        }
        Decision decision = LambdaAnalyzer.decision(filter, form);
        if (decision.tests().noneMatch(Matches.class::isInstance)) {
            return Optional.empty();
        }
        RecordLoops marked = rows.records().on(new RowForm.OrNull(rows.columns().length, form));
        return Optional.of(new StringPrefilter(decision, new RowWork.Step(null, new IfMarked(filter), marked)));
    }

    /** Returns the step that replaces the filter. It reads the column that {@link #mark} adds. */
    RowWork.Step step() {
        return step;
    }

    /** Returns the columns of the rows, followed by one that is 0 where a row cannot pass. */
    Vector[] mark(ColumnRows rows) {
        int count = rows.end();
        if (pause > 0) {
            pause--;
            candidates.fill(1);
        } else {
            long[] marks = candidates.open(count);
            evaluate(decision, rows.columns(), count, marks, 0);
            long marked = 0;
            for (int row = 0; row < count; row++) {
                marked += marks[row];
            }
            pause = marked > count / 2 ? PAUSE_BATCHES : 0;
        }
        Vector[] all = Arrays.copyOf(rows.columns(), rows.columns().length + 1);
        all[all.length - 1] = candidates;
        return all;
    }

    private void evaluate(Decision node, Vector[] columns, int count, long[] into, int depth) {
        if (!(node instanceof Branch branch)) {
            Arrays.fill(into, 0, count, node == Outcome.FALSE ? 0 : 1);
            return;
        }
        while (buffers.size() < 2 * depth + 2) {
            buffers.add(new Vector());
        }
        long[] ifFalse = buffers.get(2 * depth).open(count);
        long[] holds = buffers.get(2 * depth + 1).open(count);
        evaluate(branch.ifTrue(), columns, count, into, depth + 1);
        evaluate(branch.ifFalse(), columns, count, ifFalse, depth + 1);
        long[] chooser = test(branch.test(), columns, count, holds) ? holds : into; // an unknown test admits both sides
        for (int row = 0; row < count; row++) {
            into[row] = (chooser[row] & into[row]) | (~chooser[row] & ifFalse[row]);
        }
    }

    /** Stores 1 where a test holds and 0 elsewhere. Returns false if it cannot be evaluated on the vectors. */
    private boolean test(Test test, Vector[] columns, int count, long[] into) {
        if (test instanceof IsNull isNull) {
            int column = isNull.value() instanceof RowForm.OrNull nullable
                            && !nullable.form().isNullable()
                    ? nullable.number()
                    : isNull.value() instanceof RowForm.Column ids ? ids.number() : -1;
            if (column >= 0) {
                long[] words = columns[column].words(count);
                for (int row = 0; row < count; row++) {
                    into[row] = (words[row] - 1) >>> (Long.SIZE - 1);
                }
            }
            return column >= 0;
        } else if (test instanceof Matches matches
                && (matches.value() instanceof RowForm.OrNull nullable ? nullable.form() : matches.value())
                        instanceof RowForm.Column strings
                && columns[strings.number()].dictionary().isUtf8()) {
            Objects.requireNonNull(matchers.get(test)).match(columns[strings.number()], count, into);
            return true;
        }
        return false;
    }
}
