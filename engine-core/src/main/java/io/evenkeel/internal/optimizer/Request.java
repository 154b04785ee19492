package io.evenkeel.internal.optimizer;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.plan.PlanNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The requirements of one action on the plan that is optimized for it. Confined to one thread. */
final class Request {

    private final @Nullable List<SerializableFunction<Object, Object>> readers;
    private final PartitionVisibility sight;
    private final boolean isExplain;
    private final List<Consumer<PlanNode>> onExecution = new ArrayList<>();

    /**
     * @param readers the functions through which the action reads rows; null if it may read every column
     * @param sight what the action can observe of the partitions
     * @param isExplain whether the plan is only printed
     */
    Request(
            @Nullable List<SerializableFunction<Object, Object>> readers,
            PartitionVisibility sight,
            boolean isExplain) {
        this.readers = readers;
        this.sight = sight;
        this.isExplain = isExplain;
    }

    @Nullable
    List<SerializableFunction<Object, Object>> readers() {
        return readers;
    }

    PartitionVisibility sight() {
        return sight;
    }

    boolean isExplain() {
        return isExplain;
    }

    /** Defers a decision that binds later actions until the final plan is known to run. */
    void onExecution(Consumer<PlanNode> decision) {
        onExecution.add(decision);
    }

    void commit(PlanNode finalPlan) {
        onExecution.forEach(decision -> decision.accept(finalPlan));
    }
}
