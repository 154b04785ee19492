package io.evenkeel.internal.config;

import io.evenkeel.config.Master;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The master, which runs jobs in the program's own JVM, in processes of this machine, or on a cluster of Apache Spark,
 * as Spark names it. Immutable.
 *
 * @param local how many tasks run at a time in this JVM
 * @param spark the cluster; empty for none
 * @param cluster executors that are processes of this machine; null for none
 */
public record JobMaster(
        Master local, String spark, @Nullable LocalCluster cluster) {

    /** The accepted syntax, for messages. */
    public static final String FORM = Master.FORM.replace(", or ", ", ") + ", " + LocalCluster.FORM
            + ", or a Spark cluster: spark://HOST:PORT, yarn, k8s://URL";

    private static final Pattern SPARK = Pattern.compile("spark://\\S+|yarn|k8s://\\S+");

    /**
     * Reads one of the forms.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static JobMaster parse(String text) {
        String name = text.strip();
        if (SPARK.matcher(name).matches()) {
            return new JobMaster(new Master(0), name, null);
        }
        try {
            Optional<LocalCluster> cluster = LocalCluster.parse(name);
            return cluster.isPresent()
                    ? new JobMaster(new Master(0), "", cluster.get())
                    : new JobMaster(Master.parse(text), "", null);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a master is " + FORM, e);
        }
    }

    public boolean isSpark() {
        return !spark.isEmpty();
    }

    @Override
    public String toString() {
        return cluster != null ? cluster.toString() : isSpark() ? spark : local.toString();
    }
}
