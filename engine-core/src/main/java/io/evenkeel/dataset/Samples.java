package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.exec.group.GroupValues;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.record.Pair;
import java.util.Iterator;
import java.util.SplittableRandom;

/** Sampling functions. Stateless. */
final class Samples {

    private Samples() {}

    static void requireFraction(CallSite site, double fraction, boolean withReplacement) {
        if (!(fraction >= 0) || (!withReplacement && fraction > 1) || Double.isInfinite(fraction)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    site + ": the fraction must be from 0" + (withReplacement ? "" : " to 1") + ", not " + fraction);
        }
    }

    /** Selects an exact fraction of each group by selection sampling (Knuth, algorithm S). */
    record ExactOfGroup<K, V>(SerializableFunction<? super K, Double> fraction, long seed)
            implements SerializableFunction<Pair<K, Iterable<V>>, Iterable<Pair<K, V>>> {

        @Override
        public Iterable<Pair<K, V>> apply(Pair<K, Iterable<V>> group) throws Exception {
            double share = fraction.apply(group.key());
            requireFraction(new CallSite("sampleByKeyExact", "key " + group.key()), share, false);
            long count = count(group.value());
            long wanted = (long) Math.ceil(share * count);
            long key = StructuralHash.hash(group.key());
            return () -> new Selection<>(group, wanted, count, RowRandom.stream(seed, key));
        }

        private static long count(Iterable<?> values) {
            if (values instanceof GroupValues known) {
                return known.count();
            }
            long counted = 0;
            for (Object ignored : values) {
                counted++;
            }
            return counted;
        }
    }

    private static final class Selection<K, V> implements Iterator<Pair<K, V>> {

        private final K key;
        private final Iterator<V> values;
        private final SplittableRandom random;
        private long wanted;
        private long left;

        Selection(Pair<K, Iterable<V>> group, long wanted, long count, SplittableRandom random) {
            this.key = group.key();
            this.values = group.value().iterator();
            this.random = random;
            this.wanted = wanted;
            this.left = count;
        }

        @Override
        public boolean hasNext() {
            return wanted > 0;
        }

        @Override
        public Pair<K, V> next() {
            while (true) {
                V value = values.next();
                if (random.nextLong(left--) < wanted) {
                    wanted--;
                    return new Pair<>(key, value);
                }
            }
        }
    }
}
