package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.codec.EncodedRows;
import io.evenkeel.internal.plan.ExchangeNode;
import io.evenkeel.internal.plan.PlanNode;
import io.evenkeel.internal.plan.PlanOrder;
import io.evenkeel.internal.task.JavaBytes;
import java.util.Arrays;
import java.util.Collections;

/** Checks the initial value of {@code aggregate} and {@code treeAggregate}, with which every task starts. Stateless. */
final class ZeroValues {

    /** Why an action keeps its partitions unless {@link #allowSplits} holds. */
    static final String NOT_NEUTRAL = "counts its initial value once for each partition, and that value is not neutral";

    private ZeroValues() {}

    /**
     * Returns whether a plan may run as more tasks than it has partitions: if it has no shuffle whose partitions could be
     * split, or if further initial values do not change the result. It calls copies of the functions, as a task would.
     */
    static <A> boolean allowSplits(
            EngineSession session, PlanNode plan, SerializableSupplier<A> zero, SerializableBiFunction<A, A, A> merge) {
        if (PlanOrder.of(plan).stream().noneMatch(ExchangeNode.class::isInstance)) {
            return true;
        }
        try {
            A first = copy(session, zero).get();
            byte[] one = encode(session, first);
            return Arrays.equals(
                    one,
                    encode(
                            session,
                            copy(session, merge)
                                    .apply(first, copy(session, zero).get())));
        } catch (Exception e) {
            return false; // if the functions are wrong, the job reports it
        }
    }

    @SuppressWarnings("unchecked") // a copy has the class of its original
    private static <F> F copy(EngineSession session, F function) {
        return (F) JavaBytes.read(JavaBytes.write(function), session.codecs().loader());
    }

    private static byte[] encode(EngineSession session, Object value) {
        return EncodedRows.encode(Collections.singletonList(value), session.codecs())
                .bytes();
    }
}
