package io.evenkeel.internal.exec.join;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.exec.operator.MapMultiOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.hash.GroupByHash;
import io.evenkeel.internal.plan.JoinMatch;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Joins its input with a broadcast right side by key and a condition. The join must not preserve the right side. The
 * output keeps the order of the input. Immutable.
 *
 * @param side a broadcast of a {@link BroadcastSide} with values, which executors replace with its table
 */
public record ConditionalBroadcastOperator(JoinType type, JoinMatch match, Broadcast<Object> side, long buildBytes)
        implements Operator<Pair<Object, Object>, Object>, BroadcastProbe {

    @Override
    public String name() {
        return match.describe(type) + ", right side broadcast";
    }

    @Override
    public boolean isBuiltInPure() {
        return match.isPure();
    }

    @Override
    public boolean acceptsBatches() {
        return match.isPure();
    }

    @Override
    public Records<Object> open(Records<Pair<Object, Object>> input, TaskContext context) throws Exception {
        BroadcastTable table = (BroadcastTable) side.value();
        Lookup lookup = table.newLookup();
        JoinSpec spec = new JoinSpec(type, false, true);
        JoinRows build =
                JoinRows.of(RecordLoops.of(lookup.rows().form()), lookup.rows().columns());
        IntFunction<@Nullable Object> rows = build.objects();
        MatchIndex index = table.index(match, build);
        MatchFinder finder = new MatchFinder(spec, match, index, rows);
        return MapMultiOperator.<Pair<Object, Object>, Object>opened(
                input,
                (Pair<Object, Object> row, Consumer<Object> output) -> {
                    context.checkCancelled();
                    int group = lookup.find(row.key());
                    emit(row, group == GroupByHash.NONE ? 0 : finder.find(row.value(), group), finder, rows, output);
                },
                (rowByRow, next, surplus) -> new ColumnProbe(
                        spec,
                        lookup,
                        new BatchCondition(spec, match, index, build, context::checkCancelled),
                        rowByRow,
                        next,
                        surplus));
    }

    @SuppressWarnings("NullAway") // the missing side of an outer join is null
    private void emit(
            Pair<Object, Object> row,
            int matches,
            MatchFinder finder,
            IntFunction<@Nullable Object> rows,
            Consumer<Object> output) {
        if (!type.emitsPairs()) {
            if ((matches == 0) == type.keepsLeft()) {
                output.accept(row);
            }
        } else if (matches == 0 && type.keepsLeft()) {
            output.accept(new Pair<>(row.key(), new Pair<>(row.value(), null)));
        } else {
            for (int i = 0; i < matches; i++) {
                output.accept(new Pair<>(row.key(), new Pair<>(row.value(), rows.apply(finder.position(i)))));
            }
        }
    }
}
