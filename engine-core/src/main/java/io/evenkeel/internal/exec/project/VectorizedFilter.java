package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ComparisonKernels.Kernel;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.Decision.Branch;
import io.evenkeel.internal.lambda.Decision.Compared;
import io.evenkeel.internal.lambda.Decision.IsNull;
import io.evenkeel.internal.lambda.Decision.Match;
import io.evenkeel.internal.lambda.Decision.Matches;
import io.evenkeel.internal.lambda.Decision.Outcome;
import io.evenkeel.internal.lambda.Decision.Related;
import io.evenkeel.internal.lambda.Decision.Test;
import io.evenkeel.internal.vector.StringMatcher;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates the {@link Decision} of a filter on vectors, one test at a time and without branches: null tests, comparisons with
 * constants, and string matches on bytes. It is exact until a row could reach something else. Confined to the task's thread.
 */
final class VectorizedFilter implements Prefilter.Marker {

    /** Each test takes a pass over all rows, so a larger decision costs more than calling the filter. */
    private static final int MAX_TESTS = 24;

    private final Decision decision;

    /** By identity, since the hash code of a test is too slow for every batch. Equal tests share a kernel. */
    private final IdentityHashMap<Test, Kernel> kernels = new IdentityHashMap<>();

    /** Two buffers for each level of the decision. */
    private final List<Vector> buffers = new ArrayList<>();

    private boolean isExact = true;

    VectorizedFilter(Decision decision) {
        this.decision = decision;
        Map<Test, Optional<Kernel>> distinct = new HashMap<>();
        decision.tests()
                .forEach(test -> distinct.computeIfAbsent(test, VectorizedFilter::kernel)
                        .ifPresent(kernel -> kernels.put(test, kernel)));
    }

    /** Returns the kernel of a test; empty if it has none. */
    static Optional<Kernel> kernel(Test test) {
        if (test instanceof Compared compared) {
            return ComparisonKernels.of(compared);
        } else if (test instanceof Related related) {
            return ComparisonKernels.of(related);
        } else if (test instanceof Matches matches) {
            return matching(matches);
        }
        int column = nullColumn(test);
        return column < 0
                ? Optional.empty()
                : Optional.of((columns, count, into) -> {
                    markZeros(columns[column].words(count), count, into);
                    return true;
                });
    }

    private static Optional<Kernel> matching(Matches test) {
        if (!(ComparisonKernels.withoutNull(test.value()) instanceof RowForm.Column strings)) {
            return Optional.empty();
        }
        Match match = test.match();
        StringMatcher matcher = new StringMatcher(
                test.constant(),
                match == Match.EQUALS || match == Match.STARTS_WITH,
                match == Match.EQUALS || match == Match.ENDS_WITH);
        return Optional.of(new Matching(strings.number(), matcher));
    }

    private record Matching(int column, StringMatcher matcher) implements Kernel {

        @Override
        public boolean test(Vector[] columns, int count, long[] into) {
            boolean isUtf8 = columns[column].dictionary().isUtf8();
            if (isUtf8) {
                matcher.match(columns[column], count, into);
            }
            return isUtf8;
        }

        @Override
        public boolean test(Vector[] columns, int count, long[] needed, long[] into) {
            boolean isUtf8 = columns[column].dictionary().isUtf8();
            if (isUtf8) {
                matcher.match(columns[column], count, needed, into);
            }
            return isUtf8;
        }
    }

    /** Returns the column that is 0 exactly where a null test holds; -1 for other tests. */
    private static int nullColumn(Test test) {
        if (!(test instanceof IsNull isNull)) {
            return -1;
        } else if (isNull.value() instanceof RowForm.OrNull nullable) {
            return nullable.form().isNullable() ? -1 : nullable.number();
        }
        // A column of another class may hold an encoded null.
        return isNull.value() instanceof RowForm.Column ids && ids.type() == String.class ? ids.number() : -1;
    }

    /** Returns whether this is the best marker, as it decides every row at which the filter does not fail. */
    boolean isPreferred() {
        return (isUseful() || testsOnlyForNull()) && isComplete(decision);
    }

    private boolean testsOnlyForNull() {
        return !kernels.isEmpty()
                && decision.tests().allMatch(IsNull.class::isInstance)
                && decision.tests().count() <= MAX_TESTS;
    }

    /** Returns whether it matches strings or evaluates a comparison. */
    boolean isUseful() {
        return decision.tests().anyMatch(Matches.class::isInstance) || compares();
    }

    private boolean compares() {
        return kernels.keySet().stream().anyMatch(test -> test instanceof Compared || test instanceof Related)
                && decision.tests().count() <= MAX_TESTS;
    }

    private boolean isComplete(Decision node) {
        if (!(node instanceof Branch branch)) {
            return node != Outcome.UNKNOWN;
        }
        boolean failsAtNull = branch.test() instanceof IsNull && branch.ifTrue() == Outcome.UNKNOWN;
        return kernels.containsKey(branch.test())
                && (failsAtNull || isComplete(branch.ifTrue()))
                && isComplete(branch.ifFalse());
    }

    @Override
    public boolean mark(Vector[] columns, int count, long[] into) {
        Arrays.fill(into, 0, count, 1);
        evaluate(decision, columns, count, into, 0);
        return true;
    }

    @Override
    public boolean isExact() {
        return isExact;
    }

    /** Sets the marks to 0 in the rows that a decision rejects. Its tests need to be right only where a mark is still 1. */
    private void evaluate(Decision root, Vector[] columns, int count, long[] marks, int depth) {
        Decision node = skipNullTests(root, columns, count);
        if (!(node instanceof Branch branch)) {
            isExact &= node != Outcome.UNKNOWN;
            if (node == Outcome.FALSE) {
                Arrays.fill(marks, 0, count, 0);
            }
            return;
        }
        long[] holds = buffer(2 * depth, count);
        boolean isKnown = test(branch.test(), columns, count, marks, holds);
        if (branch.ifTrue() == Outcome.FALSE || branch.ifFalse() == Outcome.FALSE) {
            boolean rejectsIfTrue = branch.ifTrue() == Outcome.FALSE;
            if (isKnown) {
                reject(holds, rejectsIfTrue ? 1 : 0, marks, count);
            }
            evaluate(rejectsIfTrue ? branch.ifFalse() : branch.ifTrue(), columns, count, marks, depth);
            return;
        }
        long[] ifFalse = buffer(2 * depth + 1, count);
        System.arraycopy(marks, 0, ifFalse, 0, count);
        if (isKnown) { // an unknown test admits both sides
            reject(holds, 0, marks, count);
            reject(holds, 1, ifFalse, count);
        }
        evaluate(branch.ifTrue(), columns, count, marks, depth + 1);
        evaluate(branch.ifFalse(), columns, count, ifFalse, depth + 1);
        admit(ifFalse, marks, count);
    }

    /** Follows the null tests of columns that have no null. */
    private static Decision skipNullTests(Decision root, Vector[] columns, int count) {
        Decision node = root;
        while (node instanceof Branch branch
                && nullColumn(branch.test()) >= 0
                && !columns[nullColumn(branch.test())].hasZero(count)) {
            node = branch.ifFalse();
        }
        return node;
    }

    private boolean test(Test test, Vector[] columns, int count, long[] needed, long[] into) {
        Kernel kernel = kernels.get(test);
        boolean isEvaluated = kernel != null && kernel.test(columns, count, needed, into);
        isExact &= isEvaluated;
        return isEvaluated;
    }

    private long[] buffer(int index, int count) {
        while (buffers.size() <= index) {
            buffers.add(new Vector());
        }
        return buffers.get(index).open(count);
    }

    private static void markZeros(long[] words, int count, long[] into) {
        for (int row = 0; row < count; row++) {
            into[row] = (words[row] - 1) >>> (Long.SIZE - 1);
        }
    }

    private static void reject(long[] holds, long rejected, long[] marks, int count) {
        for (int row = 0; row < count; row++) {
            marks[row] &= holds[row] ^ rejected;
        }
    }

    private static void admit(long[] more, long[] marks, int count) {
        for (int row = 0; row < count; row++) {
            marks[row] |= more[row];
        }
    }
}
