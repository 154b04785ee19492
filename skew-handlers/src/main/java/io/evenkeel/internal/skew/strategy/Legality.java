package io.evenkeel.internal.skew.strategy;

import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.JoinType;
import java.util.Locale;

/**
 * Decides which side of a join may be replicated. Each copy is joined with only a part of the other side, so it can't
 * know whether the row has any match: a side whose unmatched rows are preserved can't be replicated, nor one whose rows
 * are emitted once however many matches they have. Stateless.
 *
 * <pre>
 *               copy right, spread left    copy left, spread right    both (grid)
 *  inner                 yes                        yes                  yes
 *  left outer            yes                        no                   no
 *  right outer           no                         yes                  no
 *  full outer            no                         no                   no
 *  semi                  yes                        no                   no
 *  anti, subtract        yes                        no                   no
 * </pre>
 */
final class Legality {

    private Legality() {}

    /** Returns whether rows of this side may be copied. */
    static boolean mayReplicate(JoinType type, Side copied) {
        return switch (copied) {
            case RIGHT -> !type.keepsRight();
            case LEFT -> !type.keepsLeft() && type.emitsPairs();
        };
    }

    /**
     * Rejects replicating a side if that is illegal.
     *
     * @param strategy the strategy's name for messages
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if this side may not be copied
     */
    static void requireReplicable(CallSite site, String strategy, JoinType type, Side copied) {
        if (!mayReplicate(type, copied)) {
            throw illegal(site, strategy, type, copied.name().toLowerCase(Locale.ROOT) + " side");
        }
    }

    /**
     * Rejects a strategy that has to copy some side where none may be.
     *
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT} if neither side may be copied
     */
    static void requireAnyReplicable(CallSite site, String strategy, JoinType type) {
        if (!mayReplicate(type, Side.LEFT) && !mayReplicate(type, Side.RIGHT)) {
            throw illegal(site, strategy, type, "rows of either side");
        }
    }

    private static EngineException illegal(CallSite site, String strategy, JoinType type, String copied) {
        boolean left = mayReplicate(type, Side.LEFT);
        boolean right = mayReplicate(type, Side.RIGHT);
        String way = left || right
                ? "only the " + (left ? "left" : "right") + " side can be replicated"
                : "no side can be replicated: use Skew.partitions(n) or Skew.dropKeys(…), or make it two joins";
        return new EngineException(
                ErrorCode.INVALID_ARGUMENT,
                site + ": " + strategy + " would replicate the " + copied + " of a " + type.describe()
                        + ", and a task cannot detect matches in other tasks, so rows would be duplicated; "
                        + way);
    }
}
