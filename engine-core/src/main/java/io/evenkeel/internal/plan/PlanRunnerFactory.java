package io.evenkeel.internal.plan;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.event.EventBus;

/** Opens the runner for a master, found by {@link java.util.ServiceLoader}. */
public interface PlanRunnerFactory {

    /** Returns whether it can run jobs on this master. */
    boolean supports(JobMaster master);

    /**
     * Starts a runner.
     *
     * @param applicationLoader finds the user's classes
     */
    PlanRunner open(JobMaster master, Configuration configuration, EventBus events, ClassLoader applicationLoader);
}
