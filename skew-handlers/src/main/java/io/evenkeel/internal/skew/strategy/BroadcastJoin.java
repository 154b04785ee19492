package io.evenkeel.internal.skew.strategy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.join.BroadcastJoinOperator;
import io.evenkeel.internal.plan.JoinType;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Plans a join without a shuffle: the build side is collected and sent to every executor. Stateless. */
final class BroadcastJoin {

    private BroadcastJoin() {}

    /**
     * Returns the join, unless the build side takes more than a limit in bytes.
     *
     * @param side which side of the join the build side is
     */
    static <K> Optional<KeyedDataset<K, Object>> join(
            SkewRewriting rewriting,
            JoinType type,
            Side side,
            KeyedDataset<K, ?> build,
            KeyedDataset<K, ?> probe,
            long limit) {
        Optional<SmallSide.Fetched> fetched =
                SmallSide.fetch(rewriting, type, build, limit, rewriting.buildBytesInStage(probe));
        Optional<Broadcast<Object>> broadcast = fetched.flatMap(rows -> rewriting.<Object>broadcast(rows.side()));
        if (broadcast.isEmpty()) {
            LoggerFactory.getLogger(BroadcastJoin.class)
                    .info(
                            "{}: the {} side takes more than {} bytes or evenkeel.broadcast.maxSize, or too much of the heap"
                                    + " beside the other build sides of its stage, and is not broadcast",
                            rewriting.callSite(),
                            side,
                            limit);
            return Optional.empty();
        }
        rewriting.release(build);
        return Optional.of(rewriting.pipe(
                probe,
                new BroadcastJoinOperator<>(
                        type,
                        side == Side.LEFT,
                        broadcast.get(),
                        fetched.orElseThrow().bytes())));
    }
}
