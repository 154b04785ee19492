package io.evenkeel.parquet.differential;

import io.evenkeel.dataset.EngineSession;
import io.evenkeel.parquet.differential.Functions.Effect;
import io.evenkeel.parquet.differential.Program.Action;
import io.evenkeel.stats.LongAccumulator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * What can be observed of one evaluation of a program.
 *
 * @param results of the actions that succeeded
 * @param calls for each of these actions, the calls of impure functions by counter
 * @param failure the root cause, if the next action failed
 */
record Outcome(
        List<String> results,
        List<List<Long>> calls,
        @Nullable Throwable failure) {

    /** @param session creates the accumulators */
    static Outcome of(Compiled code, EngineSession session, Callable<Evaluation> start)
            throws ReflectiveOperationException {
        LongAccumulator[] accumulators =
                new LongAccumulator[code.program().effect() == Effect.ACCUMULATOR ? Program.COUNTERS : 0];
        Arrays.setAll(accumulators, i -> session.longAccumulator("calls " + i));
        code.use(accumulators);
        List<String> results = new ArrayList<>();
        List<List<Long>> calls = new ArrayList<>();
        long[] before = counters(code, accumulators);
        try (Evaluation evaluation = start.call()) {
            for (Action action : code.program().actions()) {
                results.add(evaluation.run(action));
                long[] after = counters(code, accumulators);
                List<Long> added = new ArrayList<>();
                for (int i = 0; i < after.length; i++) {
                    added.add(after[i] - before[i]);
                }
                calls.add(added);
                before = after;
            }
            return new Outcome(results, calls, null);
        } catch (Exception e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return new Outcome(results, calls, cause);
        }
    }

    /** How this differs from the oracle's outcome. */
    Optional<String> differenceFrom(Outcome expected, Program program) {
        if (!results.equals(expected.results) || !thrown().equals(expected.thrown())) {
            return Optional.of((thrown().equals(expected.thrown()) ? "wrong result: " : "wrong failure: ") + this
                    + ", expected " + expected);
        }
        for (int action = 0; action < calls.size(); action++) {
            for (int counter = 0; counter < Program.COUNTERS; counter++) {
                boolean ofStep = counter < Program.COUNTERS - 1;
                long once = expected.calls.get(ofStep ? 0 : action).get(counter);
                long actual = calls.get(action).get(counter);
                boolean isRight;
                if (action > 0 && counter < program.cachedCounters()) {
                    isRight = actual == 0;
                } else if (action > 0 && ofStep) {
                    // The part of a step before its shuffle does not run again if the shuffle output is reused.
                    isRight = actual <= once;
                } else {
                    isRight = actual == once;
                }
                if (!isRight) {
                    return Optional.of("wrong call count: " + calls + ", expected " + expected.calls);
                }
            }
        }
        return Optional.empty();
    }

    private String thrown() {
        return failure == null ? "" : failure.getClass().getName();
    }

    @Override
    public String toString() {
        return results
                + (failure == null
                        ? ""
                        : " then " + failure + " at "
                                + Arrays.stream(failure.getStackTrace())
                                        .limit(4)
                                        .toList());
    }

    private static long[] counters(Compiled code, LongAccumulator[] accumulators) throws ReflectiveOperationException {
        long[] counters = new long[Program.COUNTERS];
        var calls = code.calls();
        Arrays.setAll(counters, i -> calls.get(i) + (i < accumulators.length ? accumulators[i].value() : 0));
        return counters;
    }
}
