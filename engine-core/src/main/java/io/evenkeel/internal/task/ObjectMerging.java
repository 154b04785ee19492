package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.exchange.ReduceInputs;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.hash.RowsByKey;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.record.Pair;
import java.util.List;

/**
 * Merges objects that map tasks combined. These stay flat until all of a key lie side by side: so no object lives long, however
 * many keys there are. Confined to the task's thread.
 */
record ObjectMerging(ReduceInputs inputs, Combiner<Object, Object> combiner) implements HashPartitions.Work {
    @Override
    public Records<Object> inMemory(RowsByKey held, int heldSide, List<BatchSource> sides) {
        BatchReader pairs = new BatchReader(held.pairs(group -> true));
        return held.isUnique() ? pairs : new Merged(held, pairs, combiner);
    }

    @Override
    public Records<Object> ofFewKeys(List<BatchSource> sides, int first) throws Exception {
        return Aggregation.onObjects(
                inputs.spills(),
                inputs.codecs(),
                combiner,
                aggregator -> new BatchReader(sides.get(0)).forEachRemaining(row -> {
                    Pair<?, ?> pair = (Pair<?, ?>) row;
                    aggregator.merge(pair.key(), StructuralHash.hash(pair.key()), pair.value());
                    return true;
                }));
    }

    private static final class Merged implements Records<Object> {
        private final RowsByKey held;
        private final BatchReader pairs;
        private final Combiner<Object, Object> combiner;
        private int group;

        Merged(RowsByKey held, BatchReader pairs, Combiner<Object, Object> combiner) {
            this.held = held;
            this.pairs = pairs;
            this.combiner = combiner;
        }

        @Override
        public boolean tryAdvance(Sink<? super Object> sink) throws Exception {
            if (group == held.keys().size()) {
                return false;
            }
            sink.accept(next());
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super Object> sink) throws Exception {
            while (group < held.keys().size()) {
                if (!sink.accept(next())) {
                    return false;
                }
            }
            return true;
        }

        private Object next() throws Exception {
            Pair<?, ?> first = pairs.nextPair();
            Object combined = first.value();
            for (int row = held.start(group++) + 1; row < held.start(group); row++) {
                combined = combiner.merge(combined, pairs.nextPair().value());
            }
            return new Pair<>(first.key(), combined);
        }

        @Override
        public void close() {
            group = held.keys().size();
        }
    }
}
