package io.evenkeel.internal.launcher;

import io.evenkeel.internal.config.ApplicationSettings;
import io.evenkeel.internal.config.Setting;
import io.evenkeel.internal.event.log.EventLogSettings;
import io.evenkeel.internal.event.log.LivePageSettings;

/** A flag that is another name of a setting. */
enum SettingFlag {
    MASTER(
            "--master",
            "MASTER",
            ApplicationSettings.MASTER,
            "local, local[N], local[*] (the default), local-cluster[N,CORES,MEMORY] or a Spark master."),
    NAME("--name", "NAME", ApplicationSettings.NAME, "Name of the program in reports and messages."),
    JARS(
            "--jars",
            "PATHS",
            LauncherSettings.JARS,
            "Jars for the program's class path, separated by commas; globs are fine."),
    PACKAGES(
            "--packages",
            "PACKAGES",
            LauncherSettings.PACKAGES,
            "Libraries group:artifact:version from Maven repositories, separated by commas."),
    EXCLUDE_PACKAGES(
            "--exclude-packages",
            "NAMES",
            LauncherSettings.EXCLUDED_PACKAGES,
            "Dependencies to exclude from --packages: group:artifact, separated by commas."),
    REPOSITORIES(
            "--repositories",
            "URLS",
            LauncherSettings.REPOSITORIES,
            "Repositories that --packages searches after Maven's own repositories."),
    FILES(
            "--files",
            "PATHS",
            LauncherSettings.FILES,
            "Files that the program reads as resources: PATH or PATH#NAME, separated by commas."),
    DRIVER_CLASS_PATH(
            "--driver-class-path",
            "PATHS",
            LauncherSettings.CLASS_PATH,
            "Jars and directories whose classes take precedence over those of the jar."),
    DRIVER_LIBRARY_PATH(
            "--driver-library-path",
            "PATHS",
            LauncherSettings.LIBRARY_PATH,
            "Directories of the program's native libraries."),
    DRIVER_MEMORY("--driver-memory", "SIZE", LauncherSettings.DRIVER_MEMORY, "Heap of the program's JVM (1g)."),
    DRIVER_JAVA_OPTIONS(
            "--driver-java-options",
            "OPTIONS",
            LauncherSettings.DRIVER_JAVA_OPTIONS,
            "More options of the program's JVM, separated by white space."),
    NUM_EXECUTORS(
            "--num-executors",
            "N",
            LauncherSettings.EXECUTOR_INSTANCES,
            "With --master local-cluster; no effect in local[N]."),
    EXECUTOR_MEMORY(
            "--executor-memory",
            "SIZE",
            LauncherSettings.EXECUTOR_MEMORY,
            "With --master local-cluster; no effect in local[N]."),
    EXECUTOR_CORES(
            "--executor-cores",
            "N",
            LauncherSettings.EXECUTOR_CORES,
            "With --master local-cluster; no effect in local[N]."),
    EXECUTOR_JAVA_OPTIONS(
            "--executor-java-options",
            "OPTIONS",
            LauncherSettings.EXECUTOR_JAVA_OPTIONS,
            "With --master local-cluster: more options of the executors' JVMs, separated by white space."),
    TOTAL_EXECUTOR_CORES("--total-executor-cores", "N", LauncherSettings.CORES_MAX, "Accepted; no effect in local[N]."),
    DEPLOY_MODE("--deploy-mode", "MODE", LauncherSettings.DEPLOY_MODE, "client, or cluster with a Spark master."),
    REDACT_KEYS(
            "--redact-keys",
            "",
            EventLogSettings.REDACT_KEYS,
            "Write hashes instead of hot keys, if an event log is written."),
    UI("--ui", "", LivePageSettings.ENABLED, "Start the web UI and print its address.");

    private final String flag;
    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // a setting is immutable, though its parser can't be proved to be
    private final Setting<?> setting;

    private final String description;

    SettingFlag(String flag, String label, Setting<?> setting, String description) {
        this.flag = flag;
        this.label = label;
        this.setting = setting;
        this.description = description;
    }

    String flag() {
        return flag;
    }

    /** Returns the value's name in the help text; empty for a switch. */
    String label() {
        return label;
    }

    /** Returns whether it takes no value: its presence sets it to true. */
    boolean isSwitch() {
        return label.isEmpty();
    }

    Setting<?> setting() {
        return setting;
    }

    String description() {
        return description;
    }
}
