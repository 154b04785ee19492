package io.evenkeel.dataset;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.operator.FilterOperator;
import io.evenkeel.internal.exec.operator.RandomOperator;
import io.evenkeel.internal.exec.operator.RowOffsets;
import io.evenkeel.internal.exec.operator.RowRandom;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.record.Records;
import io.evenkeel.record.Pair;

/** Samples pairs, each with the probability given for its key. */
record KeySampleOperator<K, V>(SerializableFunction<? super K, Double> fraction, long seed, RowOffsets offsets)
        implements RandomOperator<Pair<K, V>, Pair<K, V>> {

    @Override
    public String name() {
        return "sampleByKey";
    }

    @Override
    public boolean isRowByRow() {
        return true;
    }

    @Override
    public RandomOperator<Pair<K, V>, Pair<K, V>> withUnassignedOffsets() {
        return new KeySampleOperator<>(fraction, seed, new RowOffsets());
    }

    @Override
    public Records<Pair<K, V>> open(Records<Pair<K, V>> input, RowRandom draws) {
        return FilterOperator.filtered(input, pair -> {
            double share = fraction.apply(pair.key());
            Samples.requireFraction(new CallSite("sampleByKey", "key " + pair.key()), share, false);
            return draws.next(seed) < share;
        });
    }
}
