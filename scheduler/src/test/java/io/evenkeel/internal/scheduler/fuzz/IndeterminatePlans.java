package io.evenkeel.internal.scheduler.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.error.EngineException;

/**
 * Checks the only failure that a {@link RandomPlan} may have when an executor is lost. The output of mapPartitions on
 * shuffled rows counts as indeterminate, and losing it may fail one run of a job. Stateless.
 */
public final class IndeterminatePlans {

    private IndeterminatePlans() {}

    /**
     * Asserts that a failure has the runner's {@code message} for that loss, and that the plan has such an operator.
     */
    public static void assertDocumentedRefusal(EngineException failure, String message, KeyedDataset<?, ?> plan) {
        assertThat(failure).hasMessageContaining(message);
        assertThat(plan.explain())
                .as("the plan that failed with %s", failure)
                .containsPattern("mapPartitions .*indeterminate");
    }
}
