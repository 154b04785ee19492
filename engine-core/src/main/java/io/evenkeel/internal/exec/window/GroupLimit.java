package io.evenkeel.internal.exec.window;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ColumnRows;
import io.evenkeel.internal.exec.window.WindowCall.Ranking;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.record.ColumnType;
import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import io.evenkeel.record.Schema;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The proof that a filter after a window rejects all rows beyond some rank, as in a top-n per group. The window need not sort
 * these rows. Immutable.
 *
 * @param ranks the last rank that may pass
 * @param isDense whether peers count as one rank
 * @param select the function between the window and the filter
 * @param calls the number of window functions
 */
public record GroupLimit(int ranks, boolean isDense, SerializableFunction<?, ?> select, int calls)
        implements Serializable {
    /** Each key takes a word per rank, and a row may move all of them. */
    static final int MAX_RANKS = 1_000;

    /** The functions whose results do not depend on later rows. */
    private static final Set<WindowCall> RANKINGS = Set.of(Ranking.ROW_NUMBER, Ranking.RANK, Ranking.DENSE_RANK);

    /** Returns the limit of a window whose rows are read only by {@code select} and then {@code filter}, if there is one. */
    public static Optional<GroupLimit> of(
            WindowSpec spec, SerializableFunction<?, ?> select, SerializablePredicate<?> filter) {
        List<WindowCall> calls = spec.calls();
        if (!(spec.order().comparator() instanceof KeyOrder)
                || !calls.stream().allMatch(call -> call instanceof Ranking && RANKINGS.contains(call))) {
            return Optional.empty();
        }
        InputShape output = output(new RowForm.Unread(), calls.size());
        InputShape selected = shapeOf(LambdaAnalyzer.analyze(select, output).result(), output);
        if (selected == null) {
            return Optional.empty();
        }
        Decision decision = LambdaAnalyzer.portableDecision(filter, selected);
        for (int call = 0; call < calls.size(); call++) {
            long last = lastRank(decision, rank(call), 1, Long.MAX_VALUE);
            if (last <= MAX_RANKS) {
                return Optional.of(new GroupLimit(
                        (int) Math.max(1, last), calls.get(call) == Ranking.DENSE_RANK, select, calls.size()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the test whether nothing can observe that {@code select} is not called for the row at a position; null if
     * that may be observed for all rows of this form. A function that can throw, but not because of a rank, is tried
     * with any rank.
     */
    @Nullable
    Function<ColumnRows, IntPredicate> droppable(RecordLoops form) {
        Analysis analysis = LambdaAnalyzer.analyze(select, output(form.form(), calls));
        if (analysis.isRemovable()) {
            return rows -> position -> true;
        }
        PartsRead read = analysis.consumed().value();
        if (!analysis.isPure() || !read.value().withoutInspected().equals(PartsRead.NOTHING)) {
            return null;
        }
        BitSet columns = form.reads().both(null, read.key());
        Object[] firstRanks = Collections.nCopies(calls, 1L).toArray();
        return rows -> {
            IntFunction<@Nullable Object> values = rows.of(columns).byPosition();
            return position -> succeeds(new Pair<>(values.apply(position), firstRanks));
        };
    }

    /** Returns whether nothing can observe that {@code select} is not called for a row of a form. */
    boolean maySkip(RowForm rows) {
        return LambdaAnalyzer.analyze(select, output(rows, calls)).isRemovable();
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // it takes such pairs, and does not read their keys
    private boolean succeeds(Object ranked) {
        try {
            var unused = ((SerializableFunction<Object, ?>) select).apply(new Pair<>(null, ranked));
            return true;
        } catch (Exception e) {
            return false;
        }
    }

    private static RowForm rank(int call) {
        return new RowForm.Column(call, long.class);
    }

    /** Returns the shape of the rows of {@link WindowRecords}. */
    private static InputShape output(RowForm rows, int calls) {
        Map<String, InputShape> ranks = new HashMap<>();
        for (int call = 0; call < calls; call++) {
            ranks.put(PartsRead.element(call), rank(call));
        }
        Shape value =
                new Shape(Pair.class, Map.of(PartsRead.KEY, rows, PartsRead.VALUE, new Shape(Object[].class, ranks)));
        return new Shape(Pair.class, Map.of(PartsRead.VALUE, value));
    }

    /** Returns where a result of {@code select} has the ranks; null if nothing is known about it. */
    private static @Nullable InputShape shapeOf(Value result, InputShape output) {
        if (result instanceof Value.Input input) {
            return output.find(input) instanceof RowForm.Column column ? column : null;
        }
        if (result instanceof Value.ChangedRow row) {
            return addedRanks(row, output);
        }
        if (!(result instanceof Value.Struct struct)) {
            return null;
        }
        Map<String, InputShape> parts = new HashMap<>();
        for (int i = 0; i < struct.parts().size(); i++) {
            InputShape part = shapeOf(struct.parts().get(i), output);
            if (part != null) {
                parts.put(PartsRead.accessors(struct.type()).get(i), part);
            }
        }
        return new Shape(struct.type(), parts);
    }

    /**
     * Returns the shape of a {@code Row} with only the columns of ranks that its last changes have added. Nothing is proven about a
     * filter that reads another column.
     */
    private static InputShape addedRanks(Value.ChangedRow last, InputShape output) {
        Schema schema = Schema.of();
        List<RowForm> ranks = new ArrayList<>();
        Set<String> later = new HashSet<>();
        for (Value row = last; row instanceof Value.ChangedRow change && change.former() == null; row = change.row()) {
            if (later.add(change.column())
                    && new Value.Captured(ColumnType.LONG).equals(change.columnType())
                    && change.copied() instanceof Value.Input input
                    && output.find(input) instanceof RowForm.Column rank) {
                schema = schema.with(change.column(), ColumnType.LONG);
                ranks.add(rank);
            }
        }
        return new RowForm.Elements(Row.class, ranks, schema);
    }

    /** Returns the last rank from {@code low} to {@code high} that is not proven to be rejected, or 0. */
    private static long lastRank(Decision decision, InputShape rank, long low, long high) {
        if (low > high || decision == Decision.Outcome.FALSE) {
            return 0;
        }
        if (!(decision instanceof Decision.Branch branch)) {
            return high;
        }
        if (!(branch.test() instanceof Decision.Compared test
                && test.value().equals(rank)
                && test.constant() instanceof Long bound)) {
            return Math.max(lastRank(branch.ifTrue(), rank, low, high), lastRank(branch.ifFalse(), rank, low, high));
        }
        IntFunction<Decision> on = side -> (test.sides() & side) != 0 ? branch.ifTrue() : branch.ifFalse();
        long below = bound > low ? lastRank(on.apply(Decision.BELOW), rank, low, Math.min(high, bound - 1)) : 0;
        long equal = lastRank(on.apply(Decision.EQUAL), rank, Math.max(low, bound), Math.min(high, bound));
        long above = bound < high ? lastRank(on.apply(Decision.ABOVE), rank, Math.max(low, bound + 1), high) : 0;
        return Math.max(below, Math.max(equal, above));
    }

    /** A record or an array that is not null, of which only some parts are known. */
    private record Shape(Class<?> valueType, Map<String, InputShape> parts) implements InputShape {
        @Override
        public boolean isNullable() {
            return false;
        }

        @Override
        public boolean isUnchangingArray() {
            return valueType.isArray();
        }

        @Override
        public @Nullable InputShape part(String accessor) {
            return parts.get(accessor);
        }

        @Override
        public List<?> keyParts() {
            return List.of(valueType, List.copyOf(parts.values()));
        }
    }
}
