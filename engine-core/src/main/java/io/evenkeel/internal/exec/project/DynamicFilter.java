package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import java.util.function.Predicate;

/**
 * A condition on the rows of a sink that can only become stricter while they arrive, such as the bound of a top-n. A scan
 * may leave out a row whose key it does not admit. Confined to the task's thread.
 *
 * @param key the function of a row that is tested; a scan calls it only if it is pure
 */
public record DynamicFilter(SerializableFunction<Object, Object> key, Predicate<Object> admits) {

    /** Returns a condition on the keys of pairs. */
    public static DynamicFilter ofPairs(Predicate<Object> admits) {
        return new DynamicFilter(PairProjection.KEY, admits);
    }

    /** Returns the same condition on the input of a map step. */
    DynamicFilter before(SerializableFunction<Object, Object> step) {
        SerializableFunction<Object, Object> ofResult = key;
        return new DynamicFilter(row -> ofResult.apply(step.apply(row)), admits);
    }
}
