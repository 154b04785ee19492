package io.evenkeel.dataset;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.plan.CallSite;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Applies user functions to partition results on the driver. Stateless. */
final class DriverFunctions {

    private DriverFunctions() {}

    static <T> Optional<T> reduce(CallSite site, List<T> parts, SerializableBiFunction<T, T, T> function) {
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        T reduced = parts.get(0);
        for (T part : parts.subList(1, parts.size())) {
            reduced = apply(site, function, reduced, part);
        }
        return Optional.ofNullable(reduced);
    }

    static <A, B, R> R apply(CallSite site, SerializableBiFunction<A, B, R> function, A first, B second) {
        try {
            return function.apply(first, second);
        } catch (Exception e) {
            throw failed(site, e);
        }
    }

    static <A, R> R apply(CallSite site, SerializableFunction<A, R> function, A value) {
        try {
            return function.apply(value);
        } catch (Exception e) {
            throw failed(site, e);
        }
    }

    /** Sorts by a user comparator, which may violate its contract. */
    static <T> void sort(CallSite site, List<T> rows, Comparator<? super T> order) {
        try {
            rows.sort(order);
        } catch (RuntimeException e) {
            throw new EngineException(
                    ErrorCode.JOB_FAILED,
                    site + ": the rows cannot be sorted: " + Thrown.textOf(e)
                            + ". The comparator must define a total order.",
                    e);
        }
    }

    private static EngineException failed(CallSite site, Exception e) {
        return new EngineException(
                ErrorCode.JOB_FAILED, site + ": the function failed on the driver: " + Thrown.textOf(e), e);
    }
}
