package io.evenkeel.internal.scheduler.local;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunnerFactory;
import io.evenkeel.internal.scheduler.task.SchedulingSettings;
import io.evenkeel.internal.storage.EncryptedFiles;
import io.evenkeel.internal.storage.LocalBlockFiles;
import io.evenkeel.internal.task.ExecutorSize;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs {@code local}, {@code local[N]} and {@code local[*]}: one executor in this JVM, where a task is tried once
 * unless master or settings specify otherwise. Stateless.
 */
public final class LocalRunnerFactory implements PlanRunnerFactory {

    /** The second number of {@code local[N,F]}. */
    private static final Pattern TRIES = Pattern.compile(",\\s*([0-9]+)");

    @Override
    public boolean supports(JobMaster master) {
        return !master.isSpark() && master.cluster() == null;
    }

    @Override
    public PlanRunner open(
            JobMaster master, Configuration configuration, EventBus events, ClassLoader applicationLoader) {
        int slots = master.local().slotsOn(Runtime.getRuntime().availableProcessors());
        return new InProcessRunner(
                ExecutorSize.single(slots),
                withTries(configuration),
                events,
                applicationLoader,
                EncryptedFiles.with(EncryptedFiles.newKey(configuration), new LocalBlockFiles()));
    }

    /**
     * In the same JVM on the same machine a function that failed fails again, and the user should see the failure at
     * once.
     */
    private static Configuration withTries(Configuration configuration) {
        Matcher matcher = TRIES.matcher(configuration.values().getOrDefault(ApplicationSettings.MASTER.key(), ""));
        if (matcher.find()) {
            return configuration.with(SchedulingSettings.MAX_TASK_FAILURES.key(), matcher.group(1));
        }
        return configuration.isSet(SchedulingSettings.MAX_TASK_FAILURES)
                ? configuration
                : configuration.with(SchedulingSettings.MAX_TASK_FAILURES.key(), "1");
    }
}
