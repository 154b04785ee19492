package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.SessionBuilder;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** Checks a runner with forced splits against a local session without splits, and counts the splits. Thread-safe. */
public final class ForcedSplits implements EventListener {

    private final AtomicInteger splits = new AtomicInteger();

    /** Returns whether an event reports a split task. */
    public static boolean isSplit(EngineEvent event) {
        return event instanceof EngineEvent.PlanAdapted adapted
                && adapted.rule().equals("straggler");
    }

    @Override
    public void on(EngineEvent event) {
        splits.addAndGet(isSplit(event) ? 1 : 0);
    }

    /** Returns the oracle of {@link OrderedPlan}s. */
    static EngineSession unsplit() {
        return EngineSession.builder()
                .master("local[2]")
                .config("evenkeel.default.parallelism", "3")
                .config("evenkeel.stragglers.enabled", "false")
                .build();
    }

    /** Runs ordered plans in a session of a builder, and asserts that they were split. */
    public static void check(String test, SessionBuilder builder, Path directory, int plans) throws IOException {
        OrderedPlan.writeInputs(directory);
        ForcedSplits counter = new ForcedSplits();
        try (EngineSession oracle = unsplit();
                EngineSession session = builder.config("evenkeel.stragglers.forcedRows", "60")
                        .config("evenkeel.default.parallelism", "3")
                        .config("evenkeel.memory.failOnLeak", "true")
                        .listener(counter)
                        .build()) {
            Seeds.untilCovered(
                    test,
                    plans,
                    seed -> assertThat(OrderedPlan.run(session, directory, seed))
                            .isEqualTo(OrderedPlan.run(oracle, directory, seed)),
                    () -> assertThat(counter.splits.get()).as("splits").isGreaterThan(plans / 2));
        }
        System.out.println(test + ": " + counter.splits + " splits");
    }
}
