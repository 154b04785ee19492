package io.evenkeel.internal.scheduler.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.id.JobId;
import io.evenkeel.id.StageId;
import io.evenkeel.internal.plan.Determinism;
import io.evenkeel.internal.scheduler.dag.ResultStage;
import io.evenkeel.internal.scheduler.dag.StageGraph;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When the last tasks of a stage start without a slot. */
final class LastWaveTest {
    private final Script script = new Script(Script.PLAIN).executors(2, "a");

    private static SchedulerEvent job(int job, int tasks, boolean overlaps) {
        ResultStage result = new ResultStage(
                new StageId(100 + job),
                tasks,
                List.of(),
                List.of(),
                Determinism.DETERMINATE,
                "result",
                List.of(),
                overlaps);
        return new SchedulerEvent.JobSubmitted(StageGraph.whole(new JobId(job), result, Map.of()));
    }

    private static String task(int job, int partition) {
        return "s" + (100 + job) + ".0-p" + partition + ".0";
    }

    @Test
    void theFifthTaskStartsWithTheFourthAndTakesNoSlot() {
        assertThat(script.tell(job(0, 5, true)).launches()).containsExactly(task(0, 0), task(0, 1));
        assertThat(script.succeed(task(0, 0)).launches()).containsExactly(task(0, 2));
        assertThat(script.succeed(task(0, 1)).launches()).containsExactly(task(0, 3), task(0, 4));
        script.succeed(task(0, 4), task(0, 3), task(0, 2));
        assertThat(script.core().isIdle()).isTrue();
        assertThat(script.tell(job(1, 3, false)).launches()).hasSize(2);
    }

    @Test
    void atMostHalfAsManyTasksAsSlotsAreAdded() {
        assertThat(new Script(Script.PLAIN)
                        .executors(4, "a")
                        .tell(job(0, 6, true))
                        .launches())
                .hasSize(6);
        assertThat(new Script(Script.PLAIN)
                        .executors(4, "a")
                        .tell(job(0, 7, true))
                        .launches())
                .hasSize(4);
        assertThat(new Script(Script.PLAIN)
                        .executors(1, "a")
                        .tell(job(0, 2, true))
                        .launches())
                .hasSize(1);
        assertThat(script.tell(job(0, 3, true)).launches()).hasSize(3);
        assertThat(script.tell(job(1, 1, true)).launches()).isEmpty();
    }

    @Test
    void noTaskIsAddedBesideThoseOfAnotherKindOfStage() {
        assertThat(script.tell(job(0, 1, false)).launches()).hasSize(1);
        assertThat(script.tell(job(1, 2, true)).launches()).hasSize(1);
    }

    @Test
    void aFailedTaskWaitsForASlot() {
        assertThat(script.tell(job(0, 3, true)).fail(task(0, 2)).launches()).isEmpty();
        assertThat(script.succeed(task(0, 0)).launches()).containsExactly("s100.0-p2.1");
    }

    @Test
    void speculationAndManyWavesTurnItOff() {
        assertThat(new Script(Script.SPECULATING)
                        .executors(2, "a")
                        .tell(job(0, 3, true))
                        .launches())
                .hasSize(2);
        script.tell(job(0, 17, true));
        for (int partition = 0; partition < 15; partition++) {
            assertThat(script.succeed(task(0, partition)).launches()).containsExactly(task(0, partition + 2));
        }
    }
}
