package io.evenkeel.internal.exec.join;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.Optional;

/**
 * Joins its input with a broadcast build side. The join must not preserve that side, because no task sees all of the other one. The
 * output keeps the order of the input and has its keys. Immutable.
 *
 * @param side a broadcast of a {@link BroadcastSide}, which executors replace with its table
 */
public record BroadcastJoinOperator<K, V>(JoinType type, boolean buildsLeft, Broadcast<Object> side, long buildBytes)
        implements Operator<Pair<K, V>, Pair<K, Object>>, BroadcastProbe {

    @Override
    public String name() {
        return type.describe() + ", " + (buildsLeft ? "left" : "right") + " side broadcast";
    }

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public boolean acceptsBatches() {
        return true;
    }

    /** Returns a form in which the build side is one column of objects. */
    @Override
    public Optional<RowForm> joinedForm(RowForm input) {
        if (!(input instanceof Struct pair)) {
            return Optional.empty();
        } else if (!type.emitsPairs()) {
            return Optional.of(pair);
        }
        RowForm probe = pair.parts().get(1);
        RowForm build = new RowForm.Column(pair.columns().length(), Object.class);
        RowForm value = buildsLeft ? Struct.pair(build, probe) : Struct.pair(probe, build);
        return Optional.of(Struct.pair(pair.parts().get(0), value));
    }

    @Override
    public boolean seesPartitions() {
        return false;
    }

    @Override
    public Records<Pair<K, Object>> open(Records<Pair<K, V>> input, TaskContext context) {
        BroadcastTable table = (BroadcastTable) side.value();
        return StreamingProbe.open(input, new JoinSpec(type, buildsLeft), table.newLookup());
    }
}
