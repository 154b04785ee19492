package io.evenkeel.internal.config;

import io.evenkeel.config.Configuration;

/**
 * The application-wide settings. Immutable.
 *
 * @param name its name in reports and messages
 * @param master where its jobs run
 * @param defaultParallelism the default number of shuffle partitions; 0 means automatic
 */
public record ApplicationSettings(String name, JobMaster master, int defaultParallelism) {

    public static final Setting<String> NAME = Setting.text(
                    "evenkeel.app.name", "evenkeel", "text", "Name of the application in reports and messages.")
            .withAliases("spark.app.name");

    public static final Setting<JobMaster> MASTER = Setting.of(
                    "evenkeel.master",
                    "local[*]",
                    JobMaster.FORM,
                    "Where the program's jobs run. With local[N,F] or local[*,F] a task is attempted up to"
                            + " F times.",
                    JobMaster::parse)
            .withAliases(Alias.of("spark.master")
                    .ignoring(
                            "(yarn|spark:|mesos:|k8s:|local-cluster|simr:).*",
                            "jobs run in one process on this machine: evenkeel.master=local[N] runs N tasks at"
                                    + " a time"));

    public static final Setting<Integer> DEFAULT_PARALLELISM = Setting.integer(
                    "evenkeel.default.parallelism",
                    0,
                    0,
                    1 << 20,
                    "Number of partitions of a shuffle for which the program sets none. 0 means the largest"
                            + " partition count of its inputs, and at least twice the number of task slots."
                            + " A union counts as the sum of its independent inputs, and at least as its largest one.")
            .withAliases(
                    Alias.of("spark.default.parallelism"),
                    Alias.of("spark.sql.shuffle.partitions").givingWay());

    public static final Setting<Boolean> INTRINSICS = Setting.flag(
            "evenkeel.app.intrinsics",
            true,
            "Whether the launcher adds fast paths to the program's calls of String.format, String.split, the parsers of"
                    + " dates and similar methods of the JDK. It is read before the program starts.");

    public static final Setting<Boolean> EARLY_FULL_GC = Setting.flag(
            "evenkeel.app.earlyFullGc",
            true,
            "Whether the launcher and executor processes run a full garbage collection instead of letting garbage grow the"
                    + " heap. It applies to the parallel collector, and is read before the program starts.");

    public static ApplicationSettings from(Configuration configuration) {
        return new ApplicationSettings(
                configuration.get(NAME), configuration.get(MASTER), configuration.get(DEFAULT_PARALLELISM));
    }
}
