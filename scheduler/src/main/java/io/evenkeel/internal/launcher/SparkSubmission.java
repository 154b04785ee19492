package io.evenkeel.internal.launcher;

import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.ConfigurationLayer;
import io.evenkeel.internal.config.JobMaster;
import io.evenkeel.internal.config.SparkJvm;
import io.evenkeel.internal.event.ConsoleSettings;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A command for a Spark cluster, which {@code spark-submit} of the Spark in {@code SPARK_HOME} carries out: it gets the flags as
 * they were written, and the engine's jars beside those of the program. Confined to the launcher's main thread.
 */
final class SparkSubmission {

    private static final String SPARK_HOME = "SPARK_HOME";
    private static final String OWN_FAMILY = "evenkeel.";

    /** Spark passes settings with this prefix to the driver, where the session recognizes them. */
    private static final String SPARK_FAMILY = "spark.";

    private static final String JARS = "--jars";
    private static final String MASTER = "--master";
    private static final Set<String> CONF = Set.of(CommandGrammar.CONF, "-c");
    private static final Set<String> SWITCHES = Set.of(
            CommandGrammar.VERBOSE,
            "-v",
            "--supervise",
            "--load-spark-defaults",
            CommandGrammar.HELP,
            "-h",
            "--version");

    /** Flags that {@code spark-submit} does not know, with the settings that they stand for. */
    private static final Map<String, String> OWN_SWITCHES = Arrays.stream(SettingFlag.values())
            .filter(SettingFlag::isSwitch)
            .collect(Collectors.toUnmodifiableMap(
                    SettingFlag::flag, flag -> flag.setting().key()));

    /**
     * Libraries that Spark has in versions too old for the engine. They are shipped, and have precedence for the
     * program, while Spark's classes see Spark's. So no object of theirs may pass between the two.
     */
    private static final Pattern NEWER = Pattern.compile(
            "parquet-.*|jackson-core|kafka-clients|lz4-java|xz|commons-(compress|io|lang3|codec)"
                    + "|iceberg-.*|delta-.*|avro|jackson-(databind|annotations|datatype-jdk8|datatype-jsr310)|http(client|core)5.*|caffeine|aircompressor");

    /** The name of a jar's library and its version. */
    private static final Pattern JAR = Pattern.compile("(.+?)-\\d.*\\.jar");

    /** Spark logs by other means. */
    private static final Set<String> OTHER_LOGS = Set.of("logback-classic", "logback-core");

    private final LaunchEnvironment environment;

    /** Flags with their values, as they were written; of a flag without a value it is empty. */
    private final List<Map.Entry<String, Optional<String>>> flags = new ArrayList<>();

    private final List<String> operands = new ArrayList<>();

    private SparkSubmission(LaunchEnvironment environment, List<String> arguments) {
        this.environment = environment;
        int at = 0;
        while (at < arguments.size() && arguments.get(at).startsWith("-")) {
            String flag = arguments.get(at++);
            int equals = flag.indexOf('=');
            if (flag.equals("--")) {
                break;
            } else if (equals > 0 && flag.startsWith("--")) {
                add(flag.substring(0, equals), flag.substring(equals + 1));
            } else if (OWN_SWITCHES.containsKey(flag)) {
                add(CommandGrammar.CONF, OWN_SWITCHES.get(flag) + "=true");
            } else if (SWITCHES.contains(flag) || at == arguments.size()) {
                flags.add(Map.entry(flag, Optional.empty()));
            } else {
                add(flag, arguments.get(at++));
            }
        }
        operands.addAll(arguments.subList(at, arguments.size()));
    }

    private void add(String flag, String value) {
        if (flag.equals(SettingFlag.EXECUTOR_JAVA_OPTIONS.flag())) {
            add(CommandGrammar.CONF, "spark.executor.extraJavaOptions=" + value);
        } else {
            flags.add(Map.entry(flag, Optional.of(value)));
        }
    }

    /** Returns the command as a Spark submission; empty if it does not target Spark. */
    static Optional<SparkSubmission> of(LaunchEnvironment environment, String... arguments) {
        boolean runs = arguments.length > 0
                && (arguments[0].equals(CommandGrammar.SUBMIT) || arguments[0].equals(CommandGrammar.EXAMPLE));
        if (!runs) {
            return Optional.empty();
        }
        SparkSubmission command =
                new SparkSubmission(environment, Arrays.asList(arguments).subList(1, arguments.length));
        return command.isForSpark() ? Optional.of(command) : Optional.empty();
    }

    private boolean isForSpark() {
        boolean asksForHelp = has(CommandGrammar.HELP) || has("-h") || has("--version");
        String master = master();
        if (asksForHelp || operands.isEmpty() || master == null) {
            return false;
        }
        try {
            return JobMaster.parse(master).isSpark();
        } catch (IllegalArgumentException e) {
            return false; // reported as for any other master
        }
    }

    private boolean has(String flag) {
        return flags.stream().anyMatch(entry -> entry.getKey().equals(flag));
    }

    private Optional<String> value(String flag) {
        return flags.stream()
                .filter(entry -> entry.getKey().equals(flag))
                .reduce((earlier, later) -> later)
                .flatMap(Map.Entry::getValue);
    }

    private @Nullable String master() {
        String key = ApplicationSettings.MASTER.key();
        return value(MASTER).orElseGet(() -> own().get(key));
    }

    /** Returns the engine's settings of flags and files, the flags' last. */
    private Map<String, String> own() {
        Map<String, String> own = new LinkedHashMap<>();
        environment.defaultsFile().filter(Files::exists).ifPresent(file -> addOwn(file, own));
        value(CommandGrammar.PROPERTIES_FILE)
                .map(Path::of)
                .filter(Files::exists)
                .ifPresent(file -> addOwn(file, own));
        for (Map.Entry<String, Optional<String>> flag : flags) {
            String pair = flag.getValue().orElse("");
            if (CONF.contains(flag.getKey()) && pair.startsWith(OWN_FAMILY) && pair.contains("=")) {
                own.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return own;
    }

    private static void addOwn(Path file, Map<String, String> own) {
        ConfigurationLayer.ofFile(file).values().forEach((key, value) -> {
            if (key.startsWith(OWN_FAMILY)) {
                own.put(key, value);
            }
        });
    }

    /** Runs the submission and waits for it to end. */
    ExitCode run() {
        List<String> command = command();
        try {
            Process process = new ProcessBuilder(command).inheritIO().start();
            Thread end = new Thread(process::destroy, "evenkeel-spark-submit");
            Runtime.getRuntime().addShutdownHook(end);
            return process.waitFor() == 0 ? ExitCode.DONE : ExitCode.JOB_FAILED;
        } catch (IOException e) {
            throw new LaunchException(ExitCode.WRONG_USAGE, "can't start " + command.get(0) + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.JOB_FAILED;
        }
    }

    /** Returns the command line to start. */
    List<String> command() {
        Path home = home();
        List<String> command = new ArrayList<>(start(home));
        for (String side : List.of("driver", "executor")) { // before the user's flags, which win
            command.addAll(List.of(CommandGrammar.CONF, SPARK_FAMILY + side + ".userClassPathFirst=true"));
        }
        Set<String> jars = new LinkedHashSet<>();
        for (Map.Entry<String, Optional<String>> flag : flags) {
            if (flag.getKey().equals(JARS)) {
                jars.addAll(Arrays.asList(flag.getValue().orElse("").split(",")));
            } else if (!flag.getKey().equals(MASTER) && !isOwn(flag)) {
                command.add(flag.getKey());
                flag.getValue().ifPresent(command::add);
            }
        }
        command.addAll(List.of(MASTER, String.valueOf(master())));
        Map<String, String> own = own();
        own.remove(ApplicationSettings.MASTER.key());
        own.putIfAbsent(
                ConsoleSettings.CONSOLE.key(), environment.console().name().toLowerCase(Locale.ROOT));
        own.forEach((key, value) -> command.addAll(List.of(CommandGrammar.CONF, SPARK_FAMILY + key + "=" + value)));
        String libraryUri = own.getOrDefault(LauncherSettings.LIBRARY_URI.key(), "");
        if (libraryUri.isEmpty() && isDriverOnStandaloneWorker()) {
            environment.tell("warning: a standalone worker starts the driver and looks for the engine's jars at this"
                    + " machine's paths. If they are not there, copy the directory 'lib' to a shared location and set "
                    + LauncherSettings.LIBRARY_URI.key() + ".");
        }
        engineJars(home.resolve("jars")).forEach(jar -> jars.add(located(jar, libraryUri)));
        command.addAll(List.of(JARS, String.join(",", jars)));
        if (isDriverOnStandaloneWorker()) { // which starts it without the options that Spark needs on Java 17
            String options = String.join(" ", SparkJvm.opened()) + " " + driverJavaOptions(home);
            command.addAll(List.of(SettingFlag.DRIVER_JAVA_OPTIONS.flag(), options.strip()));
        }
        addProgram(command);
        return command;
    }

    /** YARN and Kubernetes upload local jars for a remote driver; a standalone cluster does not. */
    private boolean isDriverOnStandaloneWorker() {
        boolean isClusterMode = value("--deploy-mode").filter("cluster"::equals).isPresent()
                || flags.stream()
                        .anyMatch(flag -> flag.getValue().equals(Optional.of("spark.submit.deployMode=cluster")));
        return isClusterMode && String.valueOf(master()).startsWith("spark://");
    }

    /** Returns the driver's JVM options as {@code spark-submit} would resolve them. */
    private String driverJavaOptions(Path home) {
        String key = "spark.driver.extraJavaOptions";
        Path settings = Path.of(environment.variables().getOrDefault("SPARK_CONF_DIR", home + "/conf"));
        Path file = value(CommandGrammar.PROPERTIES_FILE).map(Path::of).orElse(settings.resolve("spark-defaults.conf"));
        return value(SettingFlag.DRIVER_JAVA_OPTIONS.flag())
                .or(() -> flags.stream()
                        .filter(flag -> CONF.contains(flag.getKey()))
                        .flatMap(flag -> flag.getValue().stream())
                        .filter(pair -> pair.startsWith(key + "="))
                        .map(pair -> pair.substring(key.length() + 1))
                        .reduce((earlier, later) -> later))
                .orElseGet(() -> Files.exists(file)
                        ? ConfigurationLayer.ofFile(file).values().getOrDefault(key, "")
                        : "");
    }

    /** Returns where Spark is to get a jar. The distribution has its jars in {@code lib} and directly below it. */
    private static String located(Path jar, String libraryUri) {
        int names = jar.getNameCount();
        for (int depth = 1; depth <= 2 && depth < names && !libraryUri.isEmpty(); depth++) {
            if (jar.getName(names - depth - 1).toString().equals("lib")) {
                String below = jar.subpath(names - depth, names).toString().replace(File.separatorChar, '/');
                return libraryUri + (libraryUri.endsWith("/") ? "" : "/") + below;
            }
        }
        return jar.toString();
    }

    private static boolean isOwn(Map.Entry<String, Optional<String>> flag) {
        return CONF.contains(flag.getKey()) && flag.getValue().orElse("").startsWith(OWN_FAMILY);
    }

    private Path home() {
        String home = environment.variables().getOrDefault(SPARK_HOME, "");
        if (home.isEmpty() || !Files.isDirectory(Path.of(home, "jars"))) {
            throw new LaunchException(
                    ExitCode.WRONG_USAGE,
                    master() + " is a Spark cluster: set " + SPARK_HOME
                            + " to an installed Spark of its version, or to a folder whose 'jars' has that Spark's jars"
                            + (home.isEmpty() ? "" : "; there is no 'jars' in " + home));
        }
        return Path.of(home);
    }

    /**
     * Returns the script of an installed Spark, which also finds Hadoop's settings; without it, the command that the
     * script would start.
     */
    private List<String> start(Path home) {
        Path script = home.resolve("bin/spark-submit");
        if (Files.isExecutable(script)) {
            return List.of(script.toString());
        }
        List<String> classPath = new ArrayList<>();
        value(SettingFlag.DRIVER_CLASS_PATH.flag()).ifPresent(classPath::add);
        for (String directory : List.of("HADOOP_CONF_DIR", "YARN_CONF_DIR")) {
            Optional.ofNullable(environment.variables().get(directory)).ifPresent(classPath::add);
        }
        classPath.add(home.resolve("jars") + File.separator + "*");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(SparkJvm.opened());
        value("--driver-memory").ifPresent(memory -> command.add("-Xmx" + memory));
        value(SettingFlag.DRIVER_JAVA_OPTIONS.flag())
                .filter(options -> !options.isBlank())
                .ifPresent(options -> command.addAll(List.of(options.strip().split("\\s+"))));
        command.addAll(
                List.of("-cp", String.join(File.pathSeparator, classPath), "org.apache.spark.deploy.SparkSubmit"));
        return Collections.unmodifiableList(command);
    }

    /**
     * Returns the engine's jars with its libraries, except those for which Spark's own suffice. Spark already has the
     * Hadoop and store connector jars that its cluster needs.
     */
    private List<Path> engineJars(Path sparkJars) {
        Set<String> brought = new LinkedHashSet<>(OTHER_LOGS);
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(sparkJars, "*.jar")) {
            jars.forEach(jar -> brought.add(library(jar)));
        } catch (IOException e) {
            throw new LaunchException(ExitCode.WRONG_USAGE, "can't list " + sparkJars + ": " + e.getMessage(), e);
        }
        brought.removeIf(NEWER.asMatchPredicate());
        // Two modules may have the same jar, and Jackson 2 and 3 have the same name.
        Set<String> taken = new LinkedHashSet<>();
        List<Path> own = new ArrayList<>();
        for (String entry :
                environment.properties().getProperty("java.class.path", "").split(File.pathSeparator)) {
            Path jar = Path.of(entry).toAbsolutePath();
            if (entry.endsWith(".jar")
                    && !isSpare(jar)
                    && !brought.contains(library(jar))
                    && taken.add(String.valueOf(jar.getFileName()))) {
                own.add(jar);
            }
        }
        return own;
    }

    private static boolean isSpare(Path jar) {
        String name = library(jar);
        String directory = String.valueOf(jar.getParent());
        boolean isOfLauncher = directory.endsWith(File.separator + "packages");
        boolean isOfHadoop = directory.endsWith(File.separator + "hadoop") && !name.startsWith("evenkeel-");
        return isOfLauncher || isOfHadoop || name.startsWith("hadoop-");
    }

    private static String library(Path jar) {
        String name = String.valueOf(jar.getFileName());
        Matcher matcher = JAR.matcher(name);
        return matcher.matches() ? matcher.group(1) : name;
    }

    private void addProgram(List<String> command) {
        String program = operands.get(0);
        Optional<ExampleProgram> example = environment.example(program);
        if (example.isEmpty() || program.endsWith(".jar")) {
            command.addAll(operands);
            return;
        }
        command.addAll(List.of(CommandGrammar.CLASS, SubmittedExample.class.getName()));
        command.add(jarOf(example.get().getClass()).toString());
        command.addAll(operands);
    }

    private static Path jarOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the jar of " + type + " has no path", e);
        }
    }
}
