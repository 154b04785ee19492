package io.evenkeel.internal.plan.adapt;

import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.exec.exchange.HotPart;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Names the shuffles that a task on a hot partition reads in place of its operator's usual inputs. Immutable.
 *
 * @param shuffles the shuffle of each of the task's shares
 * @param isSingleKey whether all rows of a join have one key, which occurs on every side that is read in parts
 * @param part the task's part in a {@link Redistribution}; null if it runs the plain operator
 * @param firstLane for a task of a round, the partition of its output that is lane 0
 * @param isolatesKeys whether the task reads a whole partition, and takes only the keys of its part
 */
public record Redirect(
        List<ShuffleId> shuffles,
        boolean isSingleKey,
        @Nullable HotPart part,
        int firstLane,
        boolean isolatesKeys) implements Serializable {

    /** Copies the shuffles. */
    public Redirect {
        shuffles = List.copyOf(shuffles);
    }

    /** Takes all rows that it reads. */
    public Redirect(List<ShuffleId> shuffles, boolean isSingleKey, @Nullable HotPart part, int firstLane) {
        this(shuffles, isSingleKey, part, firstLane, false);
    }

    /** Runs the plain operator on other shuffles. */
    public Redirect(List<ShuffleId> shuffles) {
        this(shuffles, false, null, 0);
    }
}
