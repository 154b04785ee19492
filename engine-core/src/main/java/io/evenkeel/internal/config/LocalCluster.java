package io.evenkeel.internal.config;

import io.evenkeel.config.ByteSize;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Executors that are processes of this machine: {@code local-cluster[N,CORES,MEMORY]} as in Spark, or
 * {@code local-cluster}, where settings specify their number. Immutable.
 *
 * @param executors their number; 0 if settings specify it
 * @param cores how many tasks each runs at a time
 * @param memory the heap of each
 */
public record LocalCluster(int executors, int cores, ByteSize memory) {

    /** The accepted syntax, for messages. */
    static final String FORM = "local-cluster[N,CORES,MEMORY]";

    private static final Pattern TEXT = Pattern.compile(
            "local-cluster(?:\\[\\s*(\\d{1,3})\\s*,\\s*(\\d{1,3})\\s*,\\s*(\\d{1,7})\\s*([mgMG]?)[bB]?\\s*\\])?");

    /** The smallest usable heap, in megabytes. */
    private static final long LEAST_MEMORY = 64;

    /** Reads one of the forms; empty for another master. */
    static Optional<LocalCluster> parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        if (matcher.group(1) == null) {
            return Optional.of(new LocalCluster(0, 0, new ByteSize(0)));
        }
        int executors = Integer.parseInt(matcher.group(1));
        int cores = Integer.parseInt(matcher.group(2));
        long megabytes = Long.parseLong(matcher.group(3)) * (matcher.group(4).equalsIgnoreCase("g") ? 1024 : 1);
        if (executors < 1 || cores < 1 || megabytes < LEAST_MEMORY) {
            throw new IllegalArgumentException(
                    FORM + " needs at least one executor, one core, and " + LEAST_MEMORY + " megabytes");
        }
        return Optional.of(new LocalCluster(executors, cores, ByteSize.ofMib(megabytes)));
    }

    /** Returns whether settings specify the number and size of the executors. */
    public boolean isAsSet() {
        return executors == 0;
    }

    @Override
    public String toString() {
        return isAsSet()
                ? "local-cluster"
                : "local-cluster[" + executors + "," + cores + "," + memory.bytes() / (1024 * 1024) + "]";
    }
}
