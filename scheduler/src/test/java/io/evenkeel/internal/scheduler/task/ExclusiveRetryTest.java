package io.evenkeel.internal.scheduler.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.error.ErrorCode;
import org.junit.jupiter.api.Test;

/** A task that runs out of memory beside others is retried alone on its executor. */
final class ExclusiveRetryTest {

    private static final TaskFailure NO_MEMORY = new TaskFailure.Failed(ErrorCode.OUT_OF_MEMORY, true, "full", "");

    private static Script withoutRetries() {
        return new Script(new SchedulingSettings(1, 4, false, 1.5, 0.75));
    }

    @Test
    void theExecutorIsDrainedForTheRetryAndRefilledAfterIt() {
        Script script = withoutRetries().executors(3, "a").submit(1, 6);

        assertThat(script.fail("s101.0-p0.0", NO_MEMORY).launches()).isEmpty();
        assertThat(script.failedJobs()).isEmpty();
        assertThat(script.submit(2, 1).launches()).isEmpty();
        assertThat(script.succeed("s101.0-p1.0").launches()).isEmpty();
        assertThat(script.succeed("s101.0-p2.0").launches()).containsExactly("s101.0-p0.1");
        assertThat(script.succeed("s101.0-p0.1").launches())
                .containsExactly("s101.0-p3.0", "s101.0-p4.0", "s101.0-p5.0");
    }

    @Test
    void tasksThatFailTogetherAreRetriedInTurn() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2).fail("s101.0-p0.0", NO_MEMORY);

        assertThat(script.fail("s101.0-p1.0", NO_MEMORY).launches()).containsExactly("s101.0-p0.1");
        assertThat(script.succeed("s101.0-p0.1").launches()).containsExactly("s101.0-p1.1");
        assertThat(script.succeed("s101.0-p1.1").succeededJobs()).containsExactly(1);
        assertThat(script.core().isIdle()).isTrue();
    }

    @Test
    void theJobFailsIfAllMemoryIsNotEnough() {
        Script script = new Script(Script.PLAIN).executors(2, "a").submit(1, 5);
        script.fail("s101.0-p0.0", NO_MEMORY).succeed("s101.0-p1.0").fail("s101.0-p0.1", NO_MEMORY);

        assertThat(script.failedJobs())
                .singleElement()
                .satisfies(job -> assertThat(job.message()).endsWith("which ran no other task: full"));
    }

    @Test
    void aTaskThatWasAloneIsNotRetried() {
        Script script = new Script(Script.PLAIN).executors(2, "a").submit(1, 1);

        assertThat(script.fail("s101.0-p0.0", NO_MEMORY).failedJobs()).hasSize(1);
    }

    @Test
    void otherExecutorsGoOn() {
        Script script = withoutRetries().executors(2, "a", "b").submit(1, 8);
        assertThat(script.executorOf("s101.0-p2.0")).isEqualTo(script.executorOf("s101.0-p0.0"));

        assertThat(script.fail("s101.0-p0.0", NO_MEMORY).launches()).isEmpty();
        assertThat(script.succeed("s101.0-p1.0").launches()).containsExactly("s101.0-p4.0");
        assertThat(script.executorOf("s101.0-p4.0")).isEqualTo(script.executorOf("s101.0-p1.0"));
        assertThat(script.succeed("s101.0-p2.0").launches()).containsExactly("s101.0-p0.1");
    }

    @Test
    void theSlotsAreFreeAgainWhenTheJobIsCancelled() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2).fail("s101.0-p0.0", NO_MEMORY);

        assertThat(script.submit(2, 1).launches()).isEmpty();
        assertThat(script.cancel(1).launches()).containsExactly("s102.0-p0.0");
    }

    @Test
    void theRetryStartsBesideTasksThatSeemToWaitForIt() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2).fail("s101.0-p0.0", NO_MEMORY);
        for (long millis = 500; millis < 10_500; millis += 10) {
            assertThat(script.blocked(millis, "s101.0-p1.0").launches()).isEmpty();
        }

        assertThat(script.blocked(10_500, "s101.0-p1.0").launches()).containsExactly("s101.0-p0.1");
    }

    @Test
    void aTaskThatRunsAgainRestartsTheWaitForADeadlock() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2).fail("s101.0-p0.0", NO_MEMORY);
        script.blocked(0, "s101.0-p1.0").blocked(9_000);

        assertThat(script.blocked(10_000, "s101.0-p1.0").launches()).isEmpty();
        assertThat(script.blocked(20_000, "s101.0-p1.0").launches()).containsExactly("s101.0-p0.1");
    }

    @Test
    void theRetryDoesNotBorrowTheSlotOfAnotherJobThatPauses() {
        Script script = withoutRetries().executors(2, "a").submit(1, 1).submit(2, 1);
        script.blocked(0, "s101.0-p0.0");

        assertThat(script.fail("s102.0-p0.0", NO_MEMORY).launches()).isEmpty();
        assertThat(script.succeed("s101.0-p0.0").launches()).containsExactly("s102.0-p0.1");
    }

    @Test
    void aRetryThatLentItsSlotIsRetriedAgain() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2);
        script.fail("s101.0-p0.0", NO_MEMORY).succeed("s101.0-p1.0");
        assertThat(script.submit(2, 1).blocked(0, "s101.0-p0.1").launches()).containsExactly("s102.0-p0.0");

        assertThat(script.fail("s101.0-p0.1", NO_MEMORY).failedJobs()).isEmpty();
        assertThat(script.succeed("s102.0-p0.0").launches()).containsExactly("s101.0-p0.2");
    }

    @Test
    void aRunningTaskThatWaitsForAnotherJobLendsItsSlot() {
        Script script = withoutRetries().executors(2, "a").submit(1, 2).fail("s101.0-p0.0", NO_MEMORY);

        assertThat(script.submit(2, 1).blocked(0, "s101.0-p1.0").launches()).containsExactly("s102.0-p0.0");
    }
}
