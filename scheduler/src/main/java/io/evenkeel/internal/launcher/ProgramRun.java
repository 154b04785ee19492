package io.evenkeel.internal.launcher;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.EditDistance;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.config.LocalCluster;
import io.evenkeel.internal.config.ResolvedConfiguration;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.error.Credentials;
import io.evenkeel.internal.event.ConsoleSettings;
import io.evenkeel.internal.memory.EarlyFullGc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One run of a program, from its request to its exit code. Confined to the launcher's main thread. */
final class ProgramRun {

    /** The values that the start script passed to the JVM, as written; they are compared with the settings. */
    private static final String APPLIED_MEMORY = "EVENKEEL_APPLIED_DRIVER_MEMORY";

    private static final String APPLIED_OPTIONS = "EVENKEEL_APPLIED_DRIVER_JAVA_OPTIONS";

    /** The flags that an example does not need, because all its classes are present. */
    private static final List<SettingFlag> FOR_JARS = List.of(
            SettingFlag.JARS,
            SettingFlag.PACKAGES,
            SettingFlag.FILES,
            SettingFlag.DRIVER_CLASS_PATH,
            SettingFlag.DRIVER_LIBRARY_PATH);

    private static final Set<Setting<?>> WITHOUT_CLUSTER_MANAGER =
            Set.of(LauncherSettings.CORES_MAX, LauncherSettings.DEPLOY_MODE);

    /** The settings that {@code local-cluster[N,CORES,MEMORY]} specifies. */
    private static final Set<Setting<?>> SAID_BY_MASTER = Set.of(
            LauncherSettings.EXECUTOR_INSTANCES, LauncherSettings.EXECUTOR_CORES, LauncherSettings.EXECUTOR_MEMORY);

    private final LaunchEnvironment environment;
    private final RunRequest request;

    ProgramRun(LaunchEnvironment environment, RunRequest request) {
        this.environment = environment;
        this.request = request;
    }

    /** Runs the application jar or example that the first operand names. */
    ExitCode submit() {
        String program = firstOperand("an application jar or the name of an example");
        Optional<ExampleProgram> example = environment.example(program);
        boolean isJar = program.endsWith(".jar") || (example.isEmpty() && Files.exists(Path.of(program)));
        return isJar ? runJar(LocalPath.of(program)) : runExample(program, example);
    }

    /** Runs the example that the first operand names. */
    ExitCode example() {
        String program = firstOperand("the name of an example");
        return runExample(program, environment.example(program));
    }

    private String firstOperand(String what) {
        if (request.operands().isEmpty()) {
            throw new LaunchException(ExitCode.WRONG_USAGE, what + " is missing; see --help");
        }
        return request.operands().get(0);
    }

    private List<String> arguments() {
        return request.operands().subList(1, request.operands().size());
    }

    private ExitCode runExample(String name, Optional<ExampleProgram> found) {
        ExampleProgram example = found.orElseThrow(() -> unknownExample(name));
        if (request.mainClass().isPresent()) {
            throw new LaunchException(
                    ExitCode.WRONG_USAGE,
                    CommandGrammar.CLASS + " needs an application jar, but '" + name + "' is an example");
        }
        List<String> arguments = arguments();
        if (!arguments.isEmpty() && arguments.get(0).equals(CommandGrammar.HELP)) {
            environment.out().println("Usage: evenkeel example " + name + " " + example.usage());
            return ExitCode.DONE;
        }
        ResolvedConfiguration resolved = request.resolve(environment);
        handOver(resolved, name);
        String idle = FOR_JARS.stream()
                .filter(flag -> resolved.originOf(flag.setting()).isPresent())
                .map(SettingFlag::flag)
                .collect(Collectors.joining(", "));
        if (!idle.isEmpty()) {
            environment.tell("no effect on an example: " + idle);
        }
        return run(resolved, "evenkeel example " + name + " " + example.usage(), () -> {
            example.run(arguments, environment.out());
        });
    }

    private LaunchException unknownExample(String name) {
        List<String> names =
                environment.examples().stream().map(ExampleProgram::name).toList();
        String nearest = EditDistance.nearest(name, names)
                .map(known -> "; the nearest example is '" + known + "', and 'evenkeel example --list' lists all")
                .orElse("");
        return new LaunchException(
                ExitCode.PROGRAM_NOT_FOUND, "'" + name + "' is neither a jar nor the name of an example" + nearest);
    }

    private ExitCode runJar(Path jar) {
        ResolvedConfiguration resolved = request.resolve(environment);
        ProgramClassPath classPath =
                ProgramClassPath.read(jar, resolved.configuration(), environment.packageFinder(), environment::tell);
        ApplicationJar application = ApplicationJar.open(
                classPath, request.mainClass(), resolved.configuration().get(ApplicationSettings.INTRINSICS));
        handOver(resolved, application.mainClassName());
        if (request.verbose()) {
            environment.tell("class path: "
                    + classPath.places().stream().map(Path::toString).collect(Collectors.joining(", ")));
        }
        String[] arguments = arguments().toArray(String[]::new);
        return run(resolved, application.mainClassName() + " [ARGUMENTS]", () -> application.run(arguments));
    }

    /** Hands the settings over to the program, by way of system properties, and prints notices. */
    private void handOver(ResolvedConfiguration resolved, String defaultName) {
        Map<String, String> values = resolved.configuration().values();
        values.forEach(environment.properties()::setProperty);
        resolved.stores().forEach(environment.properties()::setProperty);
        environment.properties().putIfAbsent(ApplicationSettings.NAME.key(), defaultName);
        environment
                .properties()
                .putIfAbsent(
                        ConsoleSettings.CONSOLE.key(),
                        environment.console().name().toLowerCase(Locale.ROOT));
        resolved.notices().forEach(environment::tell);
        tellWhatHasNoEffect(resolved);
        if (request.verbose()) {
            environment.tell("program: " + defaultName + ", arguments: " + arguments());
            values.forEach((key, value) -> environment.tell(key + "=" + Credentials.redactSetting(key, value) + "  ("
                    + resolved.origins().get(key) + ")"));
        }
    }

    private void tellWhatHasNoEffect(ResolvedConfiguration resolved) {
        JobMaster master = resolved.configuration().get(ApplicationSettings.MASTER);
        String idle = environment.catalog().settings().stream()
                .filter(setting -> isIdle(setting, master.cluster()))
                .flatMap(setting -> writtenOnCommandLine(setting, resolved).stream())
                .collect(Collectors.joining(", "));
        Configuration configuration = resolved.configuration();
        if (!idle.isEmpty()) {
            boolean wantsExecutors = master.cluster() == null
                    && resolved.originOf(LauncherSettings.EXECUTOR_INSTANCES).isPresent();
            environment.tell("no effect in " + master + ": " + idle
                    + (wantsExecutors ? "; executors are started by --master local-cluster" : ""));
        }
        tellIfNotApplied(LauncherSettings.DRIVER_MEMORY, APPLIED_MEMORY, configuration);
        tellIfNotApplied(LauncherSettings.DRIVER_JAVA_OPTIONS, APPLIED_OPTIONS, configuration);
    }

    private static boolean isIdle(Setting<?> setting, @Nullable LocalCluster cluster) {
        if (cluster == null) {
            return setting.idleInLocalMode();
        }
        return WITHOUT_CLUSTER_MANAGER.contains(setting) || (!cluster.isAsSet() && SAID_BY_MASTER.contains(setting));
    }

    private static Optional<String> writtenOnCommandLine(Setting<?> setting, ResolvedConfiguration resolved) {
        return resolved.originOf(setting)
                .filter(origin -> origin.startsWith("--"))
                .map(origin -> origin.equals(CommandGrammar.CONF) ? origin + " " + setting.key() : origin);
    }

    /** Warns that a running JVM can't be given another heap, so that the user does not assume that it was. */
    private void tellIfNotApplied(Setting<?> setting, String variable, Configuration configuration) {
        String wanted = configuration.values().get(setting.key());
        if (wanted != null && !wanted.equals(environment.variables().get(variable))) {
            environment.tell("not applied, as Java was started without it: " + setting.key() + "=" + wanted
                    + "; start with bin/evenkeel and write the value literally, without escapes");
        }
    }

    private ExitCode run(ResolvedConfiguration resolved, String usage, Program program) {
        EarlyFullGc collector = EarlyFullGc.start(resolved.configuration());
        try (collector) {
            program.run();
            return ExitCode.DONE;
        } catch (LaunchException e) {
            throw e;
        } catch (UsageException e) {
            environment.tell(e.getMessage() + System.lineSeparator() + "Usage: " + usage);
            return ExitCode.WRONG_USAGE;
        } catch (Throwable e) {
            environment.out().flush();
            new FailureReport(environment.err(), request.verbose()).print(e);
            return ExitCode.JOB_FAILED;
        }
    }

    /** The program's own code. */
    private interface Program {
        void run() throws Throwable;
    }
}
