package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.group.KeyGroups;
import io.evenkeel.internal.vector.BatchSource;
import java.util.Iterator;
import java.util.Objects;

/**
 * Groups the input of a window with a {@link GroupLimit}, one {@linkplain ReduceInputs#byKeyRange range of keys} at a
 * time. Once a range has lost hardly any rows to the limit, as when most keys are unique, the following ones are not
 * tested, unless they are so much larger that they may have a hot key. Confined to the task's thread.
 */
final class LimitedRanges {
    private final WindowSpec spec;
    private final Iterator<ReduceInputs> ranges;

    /** The size up to which a range is not tested. */
    private long untestedBytes = -1;

    LimitedRanges(ReduceInputs inputs, WindowSpec spec) {
        this.spec = spec;
        this.ranges = inputs.groupingRanges().iterator();
    }

    boolean hasNext() {
        return ranges.hasNext();
    }

    /** Reads the next range, and returns its groups. The caller closes them. */
    KeyGroups next() throws Exception {
        ReduceInputs range = ranges.next();
        long bytes = range.bytes(0);
        // Which rows a limit drops depends on memory, so the checksum comes first.
        BatchSource pairs = WindowRecords.checksum(range, spec).apply(range.batches(0));
        if (bytes <= untestedBytes) {
            return new KeyGroups(range, pairs, bytes);
        }
        LimitedGroups limited = LimitedGroups.of(range, spec.order(), Objects.requireNonNull(spec.limit()), pairs);
        untestedBytes = limited.dropsRows() ? untestedBytes : 2 * bytes;
        return new KeyGroups(range, limited, 0);
    }
}
