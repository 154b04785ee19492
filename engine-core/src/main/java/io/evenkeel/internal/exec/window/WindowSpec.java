package io.evenkeel.internal.exec.window;

import io.evenkeel.internal.exec.exchange.Redistribution;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PartsRead;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The functions that are computed in one pass over each partition of a window. Immutable.
 *
 * @param isInputUnordered whether the rows may arrive in another order when their input is recomputed
 * @param limit null unless a task has found one among the operators that follow
 */
public record WindowSpec(
        RowOrder order,
        List<WindowCall> calls,
        boolean isInputUnordered,
        @Nullable GroupLimit limit) implements Serializable {
    /** Copies the calls. */
    public WindowSpec {
        calls = List.copyOf(calls);
    }

    /** Returns the same window with a limit. */
    public WindowSpec limitedBy(GroupLimit found) {
        return new WindowSpec(order, calls, isInputUnordered, found);
    }

    /** Returns whether peers must be ordered by their content, so that a retried task returns the same rows. */
    boolean ordersPeersByContent() {
        return isInputUnordered && calls.stream().anyMatch(WindowCall::dependsOnOrderOfPeers);
    }

    /** Returns how a hot partition is split, unless every task would need all its rows. */
    public Optional<Redistribution> redistribution() {
        return calls.stream().anyMatch(call -> call instanceof WindowCall.Aggregation of && of.needsAllValues())
                ? Optional.empty()
                : Optional.of(new WindowSplit(this));
    }

    /**
     * Returns the parts of a row that the order and the calls read. If its content decides the position of a row among its
     * peers, that is all of it: otherwise jobs that read different columns would number the same rows differently.
     */
    public PartsRead partsRead() {
        if (isInputUnordered && calls.stream().anyMatch(WindowCall::countsRows)) {
            return PartsRead.ALL;
        }
        PartsRead read = order.comparator() == null
                ? PartsRead.NOTHING
                : FunctionReads.of(order.key()).read(PartsRead.ALL);
        for (WindowCall call : calls) {
            read = read.and(call.partsRead());
        }
        return read;
    }

    /** Returns a description for plans. */
    public String describe() {
        return "window " + calls.stream().map(WindowCall::describe).collect(Collectors.joining(", "));
    }
}
