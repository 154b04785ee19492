package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunnerFactory;

/**
 * Runs jobs on Spark clusters. It is also loaded when Spark is absent, so it references no Spark classes. Stateless.
 */
public final class SparkRunnerFactory implements PlanRunnerFactory {

    @Override
    public boolean supports(JobMaster master) {
        return master.isSpark();
    }

    @Override
    public PlanRunner open(
            JobMaster master, Configuration configuration, EventBus events, ClassLoader applicationLoader) {
        return SparkRunner.open(master, configuration, events, applicationLoader);
    }
}
