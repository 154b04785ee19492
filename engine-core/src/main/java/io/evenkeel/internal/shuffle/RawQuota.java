package io.evenkeel.internal.shuffle;

import com.sun.management.OperatingSystemMXBean;
import io.evenkeel.config.Configuration;
import io.evenkeel.internal.config.Setting;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The number of bytes that an executor's shuffle files may hold before chunks are compressed. Data that fits in the
 * page cache is written and read at memory speed, several times faster than compression. Beyond that, I/O is disk-bound
 * and fewer bytes are better.
 *
 * <p>Thread-safe. Concurrent tasks see each other's bytes only after commit, so each assumes that the others have
 * written as much as it has.
 */
public final class RawQuota {

    /** When chunks are compressed. */
    public enum Compress {
        AUTO,
        TRUE,
        FALSE
    }

    public static final Setting<Compress> COMPRESS = Setting.choice(
                    "evenkeel.shuffle.compress",
                    Compress.AUTO,
                    "Whether to compress shuffle files. With auto, an executor starts to compress once its"
                            + " shuffle files reach evenkeel.shuffle.compress.above.")
            .withAliases("spark.shuffle.compress");

    public static final Setting<Double> ABOVE = Setting.fraction(
            "evenkeel.shuffle.compress.above",
            0.1,
            0,
            1,
            "Size of an executor's shuffle files, as a fraction of the machine's memory, at which"
                    + " evenkeel.shuffle.compress=auto starts to compress. Linux starts to flush the page"
                    + " cache to disk at a tenth.");

    private final int writers;

    /** The quota; until the machine's memory is known, a lower bound that suffices for most jobs. */
    private volatile long bytes;

    /**
     * Computes the real quota, which takes longer than a small job. Set to null after {@link #bytes} has the result.
     */
    private volatile @Nullable LongSupplier all;

    /** The sum of {@link #byOutput}, updated inside its atomic operations so that it is never negative. */
    private final AtomicLong live = new AtomicLong();

    private final Map<String, Long> byOutput = new ConcurrentHashMap<>();

    private RawQuota(long bytes, int writers, @Nullable LongSupplier all) {
        this.bytes = bytes;
        this.writers = writers;
        this.all = all;
    }

    /** Returns a quota of zero: everything is compressed. */
    public static RawQuota none() {
        return ofBytes(0, 1);
    }

    /**
     * Returns a quota of a fixed size.
     *
     * @param writers the number of tasks that write concurrently
     */
    public static RawQuota ofBytes(long bytes, int writers) {
        return new RawQuota(bytes, writers, null);
    }

    /**
     * Returns the configured quota for this machine.
     *
     * @param executors the number of executors that share the machine
     * @param writers the number of tasks of one executor that write concurrently
     */
    public static RawQuota from(Configuration configuration, int executors, int writers) {
        double fraction = configuration.get(ABOVE) / executors;
        return switch (configuration.get(COMPRESS)) {
            case TRUE -> none();
            case FALSE -> ofBytes(Long.MAX_VALUE, writers);
            case AUTO -> {
                // the heap size is a lower bound for the machine's memory
                long ofHeap = (long) (fraction * Runtime.getRuntime().maxMemory());
                yield new RawQuota(ofHeap, writers, () -> (long) (fraction * machineBytes()));
            }
        };
    }

    /** Returns the memory of the machine, or of the container this JVM is in. */
    private static long machineBytes() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    }

    /**
     * Returns whether a task may leave its next chunk uncompressed.
     *
     * @param written the bytes that it has written so far
     */
    public boolean allows(long written) {
        LongSupplier asked = all;
        if (asked != null && written >= share()) {
            bytes = asked.getAsLong();
            all = null;
        }
        return written < share();
    }

    /** Returns one writer's share of the remaining quota. */
    private long share() {
        return (bytes - live.get()) / writers;
    }

    /** Counts a committed output, until it is deleted. */
    public void committed(String indexFile, long outputBytes) {
        byOutput.computeIfAbsent(indexFile, added -> {
            live.addAndGet(outputBytes);
            return outputBytes;
        });
    }

    /** Stops counting an output; ignores an unknown one. */
    public void deleted(String indexFile) {
        byOutput.computeIfPresent(indexFile, (removed, outputBytes) -> {
            live.addAndGet(-outputBytes);
            return null;
        });
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d of %,d bytes", live.get(), bytes);
    }
}
