package io.evenkeel.dataset;

import io.evenkeel.internal.exec.operator.SourcePosition;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.plan.SourceNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The positions of the incremental sources of an output, which advance when it commits. Immutable.
 *
 * @param all the positions, without duplicates
 */
record MovingPositions(List<SourcePosition> all) {

    MovingPositions {
        all = List.copyOf(all);
    }

    static MovingPositions of(PlanNode plan) {
        Map<String, SourcePosition> byRun = new LinkedHashMap<>();
        for (PlanNode node : PlanOrder.of(plan)) {
            if (node instanceof SourceNode source) {
                source.positions().forEach(position -> byRun.putIfAbsent(position.run(), position));
            }
        }
        return new MovingPositions(List.copyOf(byRun.values()));
    }

    /** Returns the names of their runs, which the output records in its commit. */
    List<String> runs() {
        return all.stream().map(SourcePosition::run).toList();
    }

    /** Returns their user-defined names. */
    List<String> names() {
        return all.stream().map(SourcePosition::name).toList();
    }

    /** Called before a directory is prepared as the output. */
    void requireUnwritten() {
        all.forEach(SourcePosition::requireUnwritten);
    }

    /** Called before the output can be committed. */
    void commitWith(Optional<String> place) {
        all.forEach(position -> position.commitWith(place));
    }

    /**
     * Advances the positions after the output has committed. A failure here is repaired at the next start, which checks
     * the output.
     *
     * @return the runs whose positions advanced
     */
    List<String> moveOn() {
        return moveOn(runs());
    }

    /** Advances only the positions of the given runs, for an output that contains only those. */
    List<String> moveOn(Collection<String> runs) {
        List<String> moved = new ArrayList<>();
        for (SourcePosition position : all) {
            if (runs.contains(position.run())) {
                try {
                    position.moveOn();
                    moved.add(position.run());
                } catch (RuntimeException e) {
                    LoggerFactory.getLogger(MovingPositions.class)
                            .warn(
                                    "The output is written, but that could not be recorded for '{}'; the"
                                            + " next run checks the output",
                                    position.name(),
                                    e);
                }
            }
        }
        return moved;
    }
}
