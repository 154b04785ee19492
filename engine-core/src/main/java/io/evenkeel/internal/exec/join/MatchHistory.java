package io.evenkeel.internal.exec.join;

import static io.evenkeel.internal.hash.GroupByHash.NONE;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Remembers which probe rows have had a match while the build side is joined block by block, in one bit per row. Every pass must
 * read the same probe batches. Confined to the task's thread.
 */
final class MatchHistory {
    private final boolean matchesOnce;
    private final List<BitSet> matchedByBatch = new ArrayList<>();
    private int nextBatch;
    private boolean isLastPass;

    /** @param matchesOnce whether only the first match of a row counts, as in a semi join */
    MatchHistory(boolean matchesOnce) {
        this.matchesOnce = matchesOnce;
    }

    void startPass(boolean isLast) {
        nextBatch = 0;
        isLastPass = isLast;
    }

    boolean isLastPass() {
        return isLastPass;
    }

    /** Returns the rows of the next batch that have had a match. The caller adds those of this pass. */
    BitSet nextBatch(int count) {
        if (nextBatch == matchedByBatch.size()) {
            matchedByBatch.add(new BitSet(count));
        }
        return matchedByBatch.get(nextBatch++);
    }

    /**
     * Records the matches of the next batch, and assigns the group {@link Matches#SKIP} to rows that this pass must not
     * emit.
     */
    void apply(int[] groups, int count) {
        BitSet matched = nextBatch(count);
        for (int row = 0; row < count; row++) {
            boolean matchedBefore = matched.get(row);
            if (groups[row] == NONE) {
                groups[row] = isLastPass && !matchedBefore ? NONE : Matches.SKIP;
            } else if (!matchedBefore) {
                matched.set(row);
            } else if (matchesOnce) {
                groups[row] = Matches.SKIP;
            }
        }
    }
}
