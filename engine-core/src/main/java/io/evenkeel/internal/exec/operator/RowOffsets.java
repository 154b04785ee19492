package io.evenkeel.internal.exec.operator;

import java.io.Serializable;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The position in the dataset at which each input partition of an operator starts. Determined before the first job, and
 * sent with the operator. Thread-safe.
 */
public final class RowOffsets implements Serializable {

    /** More than any partition's row count: the distance between the offsets of partitions that never change. */
    public static final long PARTITION = 1L << 40;

    private static final long serialVersionUID = 1;

    private final AtomicReference<@Nullable List<Origin>> known = new AtomicReference<>();

    /** The value that identifies a row within a partition. */
    public enum Measure {
        /** The row's ordinal. */
        ORDER,
        /** The value of {@link io.evenkeel.internal.record.Records#place}, or the ordinal if that is unknown. */
        PLACE,
        /** The row's key: rows are pairs with keys that are unique in the dataset. */
        KEY
    }

    /**
     * The origin of a partition's rows.
     *
     * @param before the offset added to a row's measure to get its position
     */
    public record Origin(long before, Measure measure) implements Serializable {}

    public boolean areKnown() {
        return known.get() != null;
    }

    /** Sets one origin per partition. The first call wins; later ones pass equal values. */
    public void settle(List<Origin> origins) {
        known.compareAndSet(null, List.copyOf(origins));
    }

    Origin of(int partition) {
        List<Origin> found = known.get();
        return found == null ? new Origin(partition * PARTITION, Measure.ORDER) : found.get(partition);
    }
}
