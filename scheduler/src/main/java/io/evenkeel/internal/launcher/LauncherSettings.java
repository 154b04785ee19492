package io.evenkeel.internal.launcher;

import io.evenkeel.config.ByteSize;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Alias;
import io.evenkeel.internal.config.Setting;

/**
 * How a program is started. Immutable.
 *
 * @param driverMemory heap of the JVM that the program runs in; the start script applies it
 * @param driverJavaOptions further options of that JVM; the start script applies them
 * @param jars jars that join the program's class path, separated by commas
 */
public record LauncherSettings(ByteSize driverMemory, String driverJavaOptions, String jars) {

    private static final ByteSize MIN_MEMORY = ByteSize.ofMib(64);
    private static final ByteSize MAX_MEMORY = ByteSize.ofMib(16L << 20);

    public static final Setting<ByteSize> DRIVER_MEMORY = Setting.size(
                    "evenkeel.driver.memory",
                    ByteSize.ofMib(1024),
                    "m",
                    MIN_MEMORY,
                    MAX_MEMORY,
                    "Heap size of the driver's JVM. It is read before Java starts and cannot be set in" + " code.")
            .withAliases("spark.driver.memory");

    public static final Setting<String> DRIVER_JAVA_OPTIONS = Setting.text(
                    "evenkeel.driver.extraJavaOptions",
                    "",
                    "options separated by white space; quotes are not supported",
                    "Additional options for the driver's JVM. They are read before Java starts and cannot"
                            + " be set in code.")
            .withAliases("spark.driver.extraJavaOptions");

    public static final Setting<String> JARS = Setting.text(
                    "evenkeel.jars",
                    "",
                    "paths separated by commas; the last part of a path may be a glob",
                    "Jars to add to the application's class path.")
            .withAliases("spark.jars");

    public static final Setting<String> PACKAGES = Setting.text(
                    "evenkeel.jars.packages",
                    "",
                    "group:artifact:version, separated by commas",
                    "Maven artifacts to add to the application's class path, with their dependencies. They"
                            + " are resolved from the repositories in this machine's settings.xml and from Maven"
                            + " Central.")
            .withAliases("spark.jars.packages");

    public static final Setting<String> EXCLUDED_PACKAGES = Setting.text(
                    "evenkeel.jars.excludes",
                    "",
                    "group:artifact, separated by commas; * for any",
                    "Dependencies to exclude when packages are resolved.")
            .withAliases("spark.jars.excludes");

    public static final Setting<String> REPOSITORIES = Setting.text(
                    "evenkeel.jars.repositories",
                    "",
                    "URLs separated by commas",
                    "Additional Maven repositories, which are searched for packages last.")
            .withAliases("spark.jars.repositories");

    public static final Setting<String> FILES = Setting.text(
                    "evenkeel.files",
                    "",
                    "PATH or PATH#NAME, separated by commas",
                    "Files that the application can read by name as class path resources.")
            .withAliases("spark.files");

    public static final Setting<String> CLASS_PATH = Setting.text(
                    "evenkeel.driver.extraClassPath",
                    "",
                    "jars and directories separated by colons; dir/* for all jars of one",
                    "Class path entries that take precedence over the application jar.")
            .withAliases("spark.driver.extraClassPath");

    public static final Setting<String> LIBRARY_PATH = Setting.text(
                    "evenkeel.driver.extraLibraryPath",
                    "",
                    "directories separated by colons",
                    "Directories that are searched for the application's native libraries.")
            .withAliases("spark.driver.extraLibraryPath");

    public static final Setting<String> DEPLOY_MODE = Setting.of(
                    "evenkeel.submit.deployMode",
                    "client",
                    "client: the driver runs in the launcher's own process, there is no cluster mode",
                    "Where the driver runs on one machine. With a Spark master, the flag --deploy-mode is passed to"
                            + " spark-submit, which also supports cluster.",
                    LauncherSettings::clientOnly)
            .withAliases(Alias.of("spark.submit.deployMode")
                    .ignoring("cluster", "the driver runs in the launcher's own process"))
            .withoutEffectInLocalMode();

    public static final Setting<String> LIBRARY_URI = Setting.text(
                    "evenkeel.submit.libraryUri",
                    "",
                    "URI of a directory",
                    "A copy of the distribution's lib directory that all machines of a Spark cluster can read. The"
                            + " engine's jars are taken from there instead of from the submitting machine.")
            .withoutEffectInLocalMode();
    public static final Setting<Integer> EXECUTOR_INSTANCES = Setting.integer(
                    "evenkeel.executor.instances", 1, 1, 100_000, "Number of executors that the application requests.")
            .withAliases("spark.executor.instances")
            .withoutEffectInLocalMode();

    public static final Setting<ByteSize> EXECUTOR_MEMORY = Setting.size(
                    "evenkeel.executor.memory",
                    ByteSize.ofMib(1024),
                    "m",
                    MIN_MEMORY,
                    MAX_MEMORY,
                    "Heap size of each executor. In local[N] tasks run in the driver, so set"
                            + " evenkeel.driver.memory instead.")
            .withAliases("spark.executor.memory")
            .withoutEffectInLocalMode();

    public static final Setting<Integer> EXECUTOR_CORES = Setting.integer(
                    "evenkeel.executor.cores",
                    1,
                    1,
                    1024,
                    "Number of tasks that each executor runs concurrently. In local[N] this is N.")
            .withAliases("spark.executor.cores")
            .withoutEffectInLocalMode();

    public static final Setting<String> EXECUTOR_JAVA_OPTIONS = Setting.of(
                    "evenkeel.executor.extraJavaOptions",
                    "",
                    "options separated by white space; quotes are not supported",
                    "Additional options for the executors' JVMs. Set their heap size with"
                            + " evenkeel.executor.memory.",
                    LauncherSettings::withoutHeap)
            .withAliases("spark.executor.extraJavaOptions")
            .withoutEffectInLocalMode();

    public static final Setting<Integer> CORES_MAX = Setting.integer(
                    "evenkeel.cores.max",
                    1,
                    1,
                    1 << 20,
                    "Total number of cores of all executors. In local[N] this is N.")
            .withAliases("spark.cores.max")
            .withoutEffectInLocalMode();

    public static LauncherSettings from(Configuration configuration) {
        return new LauncherSettings(
                configuration.get(DRIVER_MEMORY), configuration.get(DRIVER_JAVA_OPTIONS), configuration.get(JARS));
    }

    private static String withoutHeap(String text) {
        if (text.contains("-Xmx") || text.contains("MaxHeapSize")) {
            throw new IllegalArgumentException("the heap is set with --executor-memory");
        }
        return text;
    }

    private static String clientOnly(String text) {
        if (!text.equals("client")) {
            throw new IllegalArgumentException("no such mode");
        }
        return text;
    }
}
