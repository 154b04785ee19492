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
 * How much an executor's shuffle files may hold before chunks are compressed. What fits into the page cache is written
 * and read at the speed of memory, several times as fast as a chunk is compressed; what doesn't waits for a disk, and the
 * fewer bytes the better.
 *
 * <p>Thread-safe. Tasks that write at the same time know of each other's bytes only when they are committed, so each
 * takes the others to have written as much as itself.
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

    /** Enough for most jobs, until it is known how much there is. */
    private volatile long bytes;

    /** Tells how much there is, which takes longer than a small job; null once it is known, which is after {@link #bytes} is set. */
    private volatile @Nullable LongSupplier all;

    /** The sum of {@link #byOutput}, changed inside of its atomic operations: so it is never less than nothing. */
    private final AtomicLong live = new AtomicLong();

    private final Map<String, Long> byOutput = new ConcurrentHashMap<>();

    private RawQuota(long bytes, int writers, @Nullable LongSupplier all) {
        this.bytes = bytes;
        this.writers = writers;
        this.all = all;
    }

    /** Everything is compressed. */
    public static RawQuota none() {
        return ofBytes(0, 1);
    }

    /**
     * One of a number of bytes.
     *
     * @param writers how many tasks write at the same time
     */
    public static RawQuota ofBytes(long bytes, int writers) {
        return new RawQuota(bytes, writers, null);
    }

    /**
     * What the settings say for this machine.
     *
     * @param executors how many share the machine
     * @param writers how many tasks of one executor write at the same time
     */
    public static RawQuota from(Configuration configuration, int executors, int writers) {
        double fraction = configuration.get(ABOVE) / executors;
        return switch (configuration.get(COMPRESS)) {
            case TRUE -> none();
            case FALSE -> ofBytes(Long.MAX_VALUE, writers);
            case AUTO -> {
                // no heap is larger than the machine
                long ofHeap = (long) (fraction * Runtime.getRuntime().maxMemory());
                yield new RawQuota(ofHeap, writers, () -> (long) (fraction * machineBytes()));
            }
        };
    }

    /** The memory of the machine, or of the container this JVM is in. */
    private static long machineBytes() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize();
    }

    /**
     * Whether a task may leave what it writes next as it is.
     *
     * @param written how many bytes it has written so far
     */
    public boolean allows(long written) {
        LongSupplier asked = all;
        if (asked != null && written >= share()) {
            bytes = asked.getAsLong();
            all = null;
        }
        return written < share();
    }

    /** How much of what is left is for one writer. */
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

    /** Counts an output no more; one that is not known is left alone. */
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
