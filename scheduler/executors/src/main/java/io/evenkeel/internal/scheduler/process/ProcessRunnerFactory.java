package io.evenkeel.internal.scheduler.process;

import com.sun.management.OperatingSystemMXBean;
import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.config.LocalCluster;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunnerFactory;
import java.lang.management.ManagementFactory;
import java.util.function.IntUnaryOperator;

/** Runs {@code local-cluster} and {@code local-cluster[N,CORES,MEMORY]}. Stateless. */
public final class ProcessRunnerFactory implements PlanRunnerFactory {

    private final IntUnaryOperator way;

    /** For the service loader. */
    public ProcessRunnerFactory() {
        this(IntUnaryOperator.identity());
    }

    /**
     * @param way maps a process's port to the port at which others reach it
     */
    ProcessRunnerFactory(IntUnaryOperator way) {
        this.way = way;
    }

    @Override
    public boolean supports(JobMaster master) {
        return master.cluster() != null;
    }

    @Override
    public PlanRunner open(
            JobMaster master, Configuration configuration, EventBus events, ClassLoader applicationLoader) {
        LocalCluster cluster = master.cluster();
        ExecutorProcesses size = cluster == null || cluster.isAsSet()
                ? ExecutorProcesses.of(configuration, Runtime.getRuntime().availableProcessors(), machineMemory())
                : new ExecutorProcesses(cluster.executors(), cluster.cores(), cluster.memory());
        return new ProcessRunner(size, configuration, events, applicationLoader, way);
    }

    private static ByteSize machineMemory() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new ByteSize(system.getTotalMemorySize());
    }
}
