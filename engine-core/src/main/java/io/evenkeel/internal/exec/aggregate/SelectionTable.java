package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.lambda.SerializedLambdas;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The outcomes of a reduce function that chooses one of two rows only by comparing the same fields of both. It has an entry for each
 * combination of the signs of these comparisons, which is proven by a {@link Trace} of the path that such rows take. It holds for
 * rows in which the fields are not null. Immutable.
 *
 * @param fields the indexes of the compared components, those of strings last
 * @param replaces a bit for each combination, set if the function returns its second argument. Its index has a ternary digit for
 *     each field, the first one highest: 0, 1 or 2 if the first argument is below, equal to or above the second.
 */
record SelectionTable(Class<?> rows, List<Integer> fields, int replaces) {
    static final int SIGNS = 3;

    private static final int MAX_FIELDS = 3;

    /** These cannot fail, and the sign of their result is that of the difference of their operands. */
    private static final Set<String> COMPARISONS = Set.of(
            "cmpg(int,int)",
            "cmpg(long,long)",
            "Integer.compare(int,int)",
            "Long.compare(long,long)",
            "Integer.compareTo(Integer,Integer)",
            "Long.compareTo(Long,Long)",
            "String.compareTo(String,String)",
            "BigDecimal.compareTo(BigDecimal,BigDecimal)",
            "Instant.compareTo(Instant,Instant)",
            "LocalDate.compareTo(LocalDate,LocalDate)",
            "LocalDateTime.compareTo(LocalDateTime,LocalDateTime)");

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
            Optional<Boolean> outcome = new Arguments(selection, fields, combination).outcome();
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

    /** Any two rows whose fields compare in one way. */
    private static final class Arguments {
        private final Selection.Proven selection;
        private final RowForm both;

        /** The sign of the difference of two columns. */
        private final Map<List<? extends InputShape>, Integer> signs = new HashMap<>();

        Arguments(Selection.Proven selection, List<Integer> fields, int combination) {
            RowForm.Struct first = RowForm.Struct.of(RecordShape.of(selection.rows()));
            RowForm.Struct second = first.moved(first.parts().size());
            this.selection = selection;
            this.both = RowForm.Struct.pair(first, second);
            for (int i = fields.size() - 1, rest = combination; i >= 0; i--, rest /= SIGNS) {
                RowForm left = first.parts().get(fields.get(i));
                RowForm right = second.parts().get(fields.get(i));
                signs.put(List.of(left, right), rest % SIGNS - 1);
                signs.put(List.of(right, left), 1 - rest % SIGNS);
            }
        }

        /** Returns whether the function returns the second row; empty if that is not proven. */
        Optional<Boolean> outcome() {
            List<Boolean> answers = new ArrayList<>();
            Trace trace = trace(answers);
            while (answers.size() < trace.tests().size()) {
                Optional<Boolean> answer = answer(trace.tests().get(answers.size()));
                if (answer.isEmpty()) {
                    return answer;
                }
                answers.add(answer.get());
                trace = answer.get() ? trace(answers) : trace;
            }
            return trace.result() instanceof Value.Input row
                            && row.path().size() == 1
                            && trace.roots().stream()
                                    .allMatch(root -> sign(root).isPresent())
                    ? Optional.of(row.path().contains(PartsRead.VALUE))
                    : Optional.empty();
        }

        private Trace trace(List<Boolean> answers) {
            return LambdaAnalyzer.traceOnPairs(selection.function(), both, answers);
        }

        private Optional<Boolean> answer(Decision.Test test) {
            if (test instanceof Decision.IsNull isNull
                    && signs.keySet().stream().anyMatch(pair -> pair.contains(isNull.value()))) {
                return Optional.of(false);
            } else if (test instanceof Decision.Related times) {
                return Optional.ofNullable(signs.get(List.of(times.value(), times.other())))
                        .map(sign -> isOn(times.sides(), sign));
            } else if (test instanceof Decision.Compared compared
                    && compared.constant().equals(0L)
                    && compared.value() instanceof Value.Expression comparison) {
                return sign(comparison).map(sign -> isOn(compared.sides(), sign));
            }
            return test instanceof Decision.Initialized used
                            && SerializedLambdas.isCreatedBy(selection.function(), used.type())
                    ? Optional.of(true)
                    : Optional.empty();
        }

        private static boolean isOn(int sides, int sign) {
            return (sides & Decision.sides(side -> side == sign)) != 0;
        }

        private Optional<Integer> sign(Value.Expression comparison) {
            return COMPARISONS.contains(comparison.signature())
                            && comparison.operands().get(0) instanceof Value.Input left
                            && comparison.operands().get(1) instanceof Value.Input right
                    ? Optional.ofNullable(signs.get(Arrays.asList(both.find(left), both.find(right))))
                    : Optional.empty();
        }
    }
}
