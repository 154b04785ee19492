package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.task.ImmutableGraph;
import java.io.IOException;
import java.util.Comparator;

/** A JDK comparator that has been checked to be serializable. Immutable. */
record CheckedComparator<T>(Comparator<? super T> order) implements SerializableComparator<T> {

    /**
     * Checks and wraps a comparator.
     *
     * @throws EngineException with {@link ErrorCode#FUNCTION_NOT_SERIALIZABLE}, suggesting an alternative
     */
    static <T> CheckedComparator<T> of(CallSite site, Comparator<? super T> order) {
        CheckedComparator<T> given = new CheckedComparator<>(order);
        try {
            if (ImmutableGraph.of(given).isEmpty()) {
                long unused = SerializedSize.of(given);
            }
            return given;
        } catch (IOException | RuntimeException e) {
            throw new EngineException(
                    ErrorCode.FUNCTION_NOT_SERIALIZABLE,
                    site + ": this comparator can't be sent to tasks. Name the field alone, as in " + site.operation()
                            + "(…, City::people), or write"
                            + " SerializableComparator.comparing(City::people) instead of"
                            + " Comparator.comparing",
                    e);
        }
    }

    @Override
    public int compare(T left, T right) {
        return order.compare(left, right);
    }
}
