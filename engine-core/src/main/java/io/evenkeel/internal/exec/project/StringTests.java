package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowForm;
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

/** Evaluates the string tests of a filter on the bytes of a batch. Confined to the task's thread. */
final class StringTests implements Prefilter.Marker {

    private final Decision decision;
    private final Map<Test, StringMatcher> matchers = new HashMap<>();

    /** Two buffers for each level of the decision. */
    private final List<Vector> buffers = new ArrayList<>();

    private StringTests(Decision decision) {
        this.decision = decision;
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

    /** Returns the marker for rows of a form; empty unless the filter tests strings. */
    static Optional<Prefilter.Marker> of(RowForm form, SerializablePredicate<Object> filter) {
        if (!Arrays.asList(form.types()).contains(String.class)) {
            return Optional.empty();
        }
        Decision decision = LambdaAnalyzer.decision(filter, form);
        return decision.tests().anyMatch(Matches.class::isInstance)
                ? Optional.of(new StringTests(decision))
                : Optional.empty();
    }

    @Override
    public boolean mark(Vector[] columns, int count, long[] into) {
        evaluate(decision, columns, count, into, 0);
        return true;
    }

    @Override
    public boolean isExact() {
        return false;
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
