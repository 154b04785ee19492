package io.evenkeel.internal.launcher;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * A flag of {@code spark-submit} that has no equivalent here: what to do instead, or why it can be left out. All others
 * of Spark 3.4 to 4.2 are flags of {@code submit}.
 */
enum SparkFlag {
    QUEUE("--queue", true, "there is no cluster that has queues"),
    DRIVER_CORES(
            "--driver-cores",
            true,
            "the program may use all cores; --master local[N] sets the number of concurrent tasks"),
    SUPERVISE("--supervise", false, "the program is not restarted: use a service manager for that"),
    LOAD_SPARK_DEFAULTS("--load-spark-defaults", false, "conf/evenkeel-defaults.conf is always read"),

    PROXY_USER("--proxy-user", "NAME", "the program runs as the user who starts it: start it with sudo -u NAME"),
    PRINCIPAL("--principal", "NAME", "log in with kinit first: its ticket is used"),
    KEYTAB("--keytab", "FILE", "log in with kinit -kt FILE first: its ticket is used"),
    PY_FILES("--py-files", "FILES", "programs are in Java or another language of the JVM"),
    ARCHIVES("--archives", "FILES", "extract them first, and pass their path to the program"),
    REMOTE("--remote", "URL", "there is no server to connect to: leave it out, and the program runs here"),
    KILL("--kill", "ID", "a program ends with its process: press Ctrl-C, or use kill with the process id"),
    STATUS("--status", "ID", "submit waits for the program: its exit code reports the outcome"),
    DRIVER_DEFAULT_CLASS_PATH("--driver-default-class-path", "PATHS", "use --driver-class-path"),
    EXTRA_PROPERTIES_FILE(
            "--extra-properties-file",
            "FILE",
            "put its lines into the file of --properties-file, or pass them with --conf"),
    USAGE_ERROR("--usage-error", "", "--help lists the supported flags");

    private final String flag;
    private final boolean takesValue;
    private final boolean refused;
    private final String advice;

    /** Creates a flag that has no effect and is ignored. */
    SparkFlag(String flag, boolean takesValue, String advice) {
        this.flag = flag;
        this.takesValue = takesValue;
        this.refused = false;
        this.advice = advice;
    }

    /** Creates a flag that is rejected, because a program may rely on it. */
    SparkFlag(String flag, String value, String advice) {
        this.flag = flag;
        this.takesValue = !value.isEmpty();
        this.refused = true;
        this.advice = advice;
    }

    /** Returns a hidden option for the grammar. */
    OptionSpec option() {
        OptionSpec.Builder option = OptionSpec.builder(flag).hidden(true);
        return takesValue ? option.arity("1").type(String.class).build() : option.build();
    }

    /**
     * Returns a notice for each of these flags that is present.
     *
     * @throws LaunchException if one of them can't be ignored
     */
    static List<String> notices(ParseResult parsed) {
        List<SparkFlag> found = Arrays.stream(values())
                .filter(flag -> parsed.hasMatchedOption(flag.flag))
                .toList();
        if (found.stream().anyMatch(flag -> flag.refused)) {
            throw new LaunchException(
                    ExitCode.WRONG_USAGE,
                    found.stream()
                            .filter(flag -> flag.refused)
                            .map(flag -> "no " + flag.flag + " here: " + flag.advice)
                            .collect(Collectors.joining("; ")));
        }
        return found.stream()
                .map(flag -> "no effect: " + flag.flag + " (" + flag.advice + ")")
                .toList();
    }
}
