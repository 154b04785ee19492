package io.evenkeel.internal.scheduler.task;

import io.evenkeel.internal.shuffle.MapStatus;
import java.util.ArrayList;
import java.util.List;

/** The state machines' decisions on one event, in order. Confined to the scheduler's thread. */
final class Decisions {

    private List<Decision> taken = new ArrayList<>();

    void add(Decision decision) {
        taken.add(decision);
    }

    void drop(List<MapStatus> outputs) {
        outputs.forEach(output -> taken.add(new Decision.DropMapOutput(output)));
    }

    /** Returns and clears the decisions since the last call. */
    List<Decision> take() {
        List<Decision> all = List.copyOf(taken);
        taken = new ArrayList<>();
        return all;
    }
}
