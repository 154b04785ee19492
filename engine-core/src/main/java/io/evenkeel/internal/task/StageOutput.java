package io.evenkeel.internal.task;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.exchange.PartitionRule;
import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.shuffle.ShuffleSpec;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/** The destination of the rows of a stage. Immutable. */
public sealed interface StageOutput extends Serializable {

    /**
     * A shuffle.
     *
     * @param combiner combines values of one key before they are written; null if there is none
     * @param hasCheckedKeys whether a recomputed key may differ, so that the keys are part of the routing checksum
     */
    record ToShuffle(
            ShuffleSpec spec,
            SerializableFunction<Object, Object> key,
            SerializableFunction<Object, Object> value,
            PartitionRule rule,
            @Nullable Combiner<Object, Object> combiner,
            boolean hasCheckedKeys)
            implements StageOutput {

        /** Creates an output whose keys are not part of the routing checksum. */
        public ToShuffle(
                ShuffleSpec spec,
                SerializableFunction<Object, Object> key,
                SerializableFunction<Object, Object> value,
                PartitionRule rule,
                @Nullable Combiner<Object, Object> combiner) {
            this(spec, key, value, rule, combiner, false);
        }
    }

    /** The lanes of an auxiliary shuffle, which a round fills from the inputs of the stage's only step. */
    record ToLanes(ShuffleSpec spec, Redistribution.Round round) implements StageOutput {}

    /** An action, which computes an answer from the rows. */
    record ToAnswer(PartitionAction<Object, Object> action) implements StageOutput {}
}
