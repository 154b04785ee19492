package io.evenkeel.internal.skew.strategy;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.dataset.SkewStep.Side;
import io.evenkeel.internal.dataset.SkewRewriting;
import io.evenkeel.internal.exec.project.ColumnJoin;
import io.evenkeel.internal.exec.project.HeldSide;
import io.evenkeel.internal.operator.MapMultiOperator;
import io.evenkeel.internal.operator.Operator;
import io.evenkeel.internal.plan.JoinType;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Joins without a shuffle: one side goes to every executor whole, and the rows of the other meet it where they are. Stateless. */
final class BroadcastJoin {

    private BroadcastJoin() {}

    /**
     * The join, unless the build side takes more than a limit in bytes.
     *
     * @param side which side of the join the build side is
     */
    static <K> Optional<KeyedDataset<K, Object>> join(
            SkewRewriting rewriting,
            JoinType type,
            Side side,
            KeyedDataset<K, ?> build,
            KeyedDataset<K, ?> stream,
            long limit) {
        Optional<Broadcast<HashedRows>> small = SmallSide.fetch(
                        rewriting, build, limit, type.matchesNull(), type.givesPairs())
                .flatMap(rewriting::broadcast);
        if (small.isEmpty()) {
            LoggerFactory.getLogger(BroadcastJoin.class)
                    .info(
                            "{}: the {} side takes more than {} bytes or evenkeel.broadcast.maxSize, or too much of the heap,"
                                    + " and is not broadcast",
                            rewriting.callSite(),
                            side,
                            limit);
            return Optional.empty();
        }
        rewriting.release(build);
        return Optional.of(joined(rewriting, type, side, stream, small.get()));
    }

    private static <K, S> KeyedDataset<K, Object> joined(
            SkewRewriting rewriting, JoinType type, Side side, KeyedDataset<K, S> stream, Broadcast<HashedRows> small) {
        return rewriting.pipe(stream, new Matching<>(type, side, small));
    }

    /**
     * Looks up what each row meets. Immutable.
     *
     * @param small which side was broadcast
     */
    private record Matching<K, S>(JoinType type, Side small, Broadcast<HashedRows> rows)
            implements Operator<Pair<K, S>, Pair<K, Object>> {

        @Override
        public String name() {
            return type.describe() + ", " + (small == Side.LEFT ? "left" : "right") + " side broadcast";
        }

        @Override
        public boolean isBuiltInPure() {
            return true;
        }

        @Override
        public boolean acceptsBatches() {
            return true;
        }

        @Override
        public Records<Pair<K, Object>> open(Records<Pair<K, S>> input, TaskContext context) throws Exception {
            HashedRows known = rows.value();
            IntFunction<@Nullable Object> values = known.values().values();
            return MapMultiOperator.<Pair<K, S>, Pair<K, Object>>opened(
                    input,
                    (row, taker) -> give(row, known, values, taker),
                    (next, rest) -> new ColumnJoin(kind(), known, small == Side.LEFT, known.values(), next, rest));
        }

        private ColumnJoin.Kind kind() {
            if (type.givesPairs()) {
                return type == JoinType.INNER ? ColumnJoin.Kind.INNER : ColumnJoin.Kind.OUTER;
            }
            return type.keepsLeft() ? ColumnJoin.Kind.ANTI : ColumnJoin.Kind.SEMI;
        }

        private void give(
                Pair<K, S> row,
                HashedRows known,
                IntFunction<@Nullable Object> values,
                Consumer<? super Pair<K, Object>> taker) {
            boolean canMatch = row.key() != null || type.matchesNull();
            if (!type.givesPairs()) {
                if (type.keepsLeft() != (canMatch && known.contains(row.key()))) {
                    taker.accept(new Pair<>(row.key(), row.value()));
                }
                return;
            }
            int found = canMatch ? known.find(row.key()) : HeldSide.NONE;
            if (found == HeldSide.NONE && type != JoinType.INNER) {
                taker.accept(pair(row, null));
            }
            for (; found != HeldSide.NONE; found = known.next(found)) {
                taker.accept(pair(row, values.apply(found)));
            }
        }

        @SuppressWarnings("NullAway") // values may be null
        private Pair<K, Object> pair(Pair<K, S> row, @Nullable Object found) {
            return new Pair<>(
                    row.key(), small == Side.LEFT ? new Pair<>(found, row.value()) : new Pair<>(row.value(), found));
        }
    }
}
