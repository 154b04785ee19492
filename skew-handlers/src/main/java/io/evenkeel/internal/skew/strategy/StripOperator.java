package io.evenkeel.internal.skew.strategy;

import io.evenkeel.internal.exec.operator.MapOperator;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;

/** Removes the salt from the keys. Immutable. */
record StripOperator<K, V>() implements Operator<Pair<SaltedKey, V>, Pair<K, V>> {

    @Override
    public boolean isBuiltInPure() {
        return true;
    }

    @Override
    public String name() {
        return "strip salts";
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the key is the user's, put there by a SpreadOperator
    public Records<Pair<K, V>> open(Records<Pair<SaltedKey, V>> input, TaskContext context) throws Exception {
        return new MapOperator<Pair<SaltedKey, V>, Pair<K, V>>(
                        name(), row -> new Pair<>((K) row.key().key(), row.value()))
                .open(input, context);
    }
}
