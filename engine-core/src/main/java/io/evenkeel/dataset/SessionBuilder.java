package io.evenkeel.dataset;

import io.evenkeel.config.Configuration;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EventListener;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.ConfigurationLayer;
import io.evenkeel.internal.config.ConfigurationResolver;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.config.MergedServices;
import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.config.SettingCatalog;
import io.evenkeel.internal.config.SettingGroup;
import io.evenkeel.internal.dataset.SkewStrategies;
import io.evenkeel.internal.event.ConsoleReport;
import io.evenkeel.internal.event.ConsoleSettings;
import io.evenkeel.internal.event.EventBus;
import io.evenkeel.internal.event.PlainLogging;
import io.evenkeel.internal.event.log.EventLog;
import io.evenkeel.internal.event.log.ShownLog;
import io.evenkeel.internal.lambda.AsmPreloader;
import io.evenkeel.internal.plan.PlanRunner;
import io.evenkeel.internal.plan.PlanRunnerFactory;
import io.evenkeel.internal.preload.Preloader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Builds a session. Settings made here override the launcher's flags and files, which override the defaults. Confined
 * to one thread.
 */
public final class SessionBuilder {

    private static final StackWalker CALLERS = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Map<String, String> values = new TreeMap<>();
    private final List<EventListener> listeners = new ArrayList<>();
    private @Nullable PlanRunnerFactory runners;

    SessionBuilder() {}

    /** Sets where jobs run, such as {@code local[2]}. The default is {@code local[*]}. */
    public SessionBuilder master(String master) {
        return config(ApplicationSettings.MASTER.key(), master);
    }

    /** Sets the display name of the application. */
    public SessionBuilder name(String name) {
        return config(ApplicationSettings.NAME.key(), name);
    }

    /** Sets any setting, by its key or one of its aliases. */
    public SessionBuilder config(String key, String value) {
        values.put(key, value);
        return this;
    }

    /**
     * Registers classes with Kryo, after those already registered, so that it writes an id instead of the class name.
     * The ids depend on the order of registration, so applications that exchange files must use the same order.
     */
    public SessionBuilder registerKryoClasses(Class<?>... classes) {
        String key = CodecSettings.KRYO_CLASSES_TO_REGISTER.key();
        return config(
                key,
                Stream.concat(
                                Stream.ofNullable(values.get(key)).filter(names -> !names.isEmpty()),
                                Arrays.stream(classes).map(Class::getName))
                        .collect(Collectors.joining(",")));
    }

    /**
     * Defines a pool for {@link EngineSession#inPool} and enables fair scheduling.
     *
     * @param weight the pool's share of the task slots, relative to a pool of weight 1
     * @param minShare the number of slots that the pool gets before other pools exceed their own minimum
     */
    public SessionBuilder pool(String name, int weight, int minShare) {
        String described = name + ":" + weight + ":" + minShare;
        values.merge("evenkeel.scheduler.pools", described, (others, own) -> others + "," + own);
        return config("evenkeel.scheduler.mode", "FAIR");
    }

    /** Registers a listener for all events from the start of the session. */
    public SessionBuilder listener(EventListener listener) {
        listeners.add(listener);
        return this;
    }

    /** Sets the factory of the job runner, instead of discovering one on the class path. */
    public SessionBuilder runners(PlanRunnerFactory factory) {
        runners = factory;
        return this;
    }

    /**
     * Opens the session.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_CONFIGURATION} if a setting is unknown or invalid, or no
     *     module on the class path supports the master
     */
    public EngineSession build() {
        PlainLogging.useIfNothingIsChosen();
        Preloader preloader = AsmPreloader.start();
        try {
            MergedServices.requireAll(EngineSession.class.getClassLoader());
            return open(ApplicationLoader.of(CALLERS.getCallerClass()));
        } finally {
            preloader.await();
        }
    }

    private EngineSession open(ClassLoader loader) {
        SettingCatalog catalog =
                SettingCatalog.of(ServiceLoader.load(SettingGroup.class, EngineSession.class.getClassLoader()));
        ResolvedConfiguration resolved = new ConfigurationResolver(catalog)
                .resolve(List.of(
                        new ConfigurationLayer("the program", values),
                        ConfigurationLayer.ofSparkSubmit(System.getProperties(), SessionBuilder::runsOnSpark),
                        ConfigurationLayer.ofSystemProperties(System.getProperties()),
                        ConfigurationLayer.ofSparkProperties(System.getProperties())));
        resolved.notices()
                .forEach(notice -> LoggerFactory.getLogger(SessionBuilder.class).warn(notice));
        // Tasks open files without a session, in whatever JVM they run.
        resolved.stores().forEach(System::setProperty);
        Configuration configuration = resolved.configuration();
        JobMaster master = configuration.get(ApplicationSettings.MASTER);
        EventBus events = new EventBus();
        listeners.forEach(events::add);
        ConsoleReport report = report(configuration);
        if (report != null) {
            events.addOwn(report);
        }
        PlanRunnerFactory factory = runners == null ? find(master) : runners;
        LoggedSession logged = new LoggedSession(configuration, catalog);
        EventLog log = logged.log();
        if (log != null) {
            events.addOwn(log);
        }
        ShownLog shown = logged.shown(log);
        if (shown != null) {
            events.addOwn(shown.log());
        }
        PlanRunner runner;
        try {
            runner = factory.open(master, configuration, events, loader);
        } catch (RuntimeException | Error e) {
            if (log != null) {
                log.close();
            }
            if (shown != null) {
                shown.close();
            }
            throw e;
        }
        if (shown != null) {
            shown.page().takeThreadDumpsFrom(runner::threadDump);
        }
        SkewStrategies strategies = ServiceLoader.load(SkewStrategies.class, EngineSession.class.getClassLoader())
                .findFirst()
                .orElse(null);
        return new EngineSession(configuration, events, runner, loader, strategies, report, log, shown);
    }

    private static @Nullable ConsoleReport report(Configuration configuration) {
        ConsoleSettings.Level level = configuration.get(ConsoleSettings.CONSOLE);
        return level == ConsoleSettings.Level.NONE
                ? null
                : new ConsoleReport(System.err, level, System::nanoTime, terminalColumns());
    }

    /** The start script exports the width of the terminal. */
    private static int terminalColumns() {
        String columns = System.getenv().getOrDefault("EVENKEEL_TERMINAL_COLUMNS", "");
        return columns.matches("[1-9][0-9]{1,3}") ? Integer.parseInt(columns) : 120;
    }

    /** Returns whether the master is a Spark cluster and the module that runs jobs there is on the class path. */
    private static boolean runsOnSpark(String master) {
        try {
            JobMaster parsed = JobMaster.parse(master);
            return parsed.isSpark()
                    && ServiceLoader.load(PlanRunnerFactory.class, EngineSession.class.getClassLoader()).stream()
                            .anyMatch(factory -> factory.get().supports(parsed));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static PlanRunnerFactory find(JobMaster master) {
        for (PlanRunnerFactory factory :
                ServiceLoader.load(PlanRunnerFactory.class, EngineSession.class.getClassLoader())) {
            if (factory.supports(master)) {
                return factory;
            }
        }
        throw new EngineException(
                ErrorCode.INVALID_CONFIGURATION,
                "no module on the class path runs jobs on " + master
                        + (master.isSpark()
                                ? "; start the program with bin/evenkeel submit --master " + master
                                        + ", or add the module evenkeel-spark-runner to a program that spark-submit"
                                        + " starts"
                                : master.cluster() != null
                                        ? "; add the module evenkeel-executors"
                                        : "; add the module evenkeel-scheduler"));
    }
}
