package io.evenkeel.internal.skew.diagnosis.judge;

import io.evenkeel.internal.skew.diagnosis.replay.Replay;
import java.util.List;
import java.util.stream.Stream;

/**
 * How long an application would take with another number of executors of the same size.
 *
 * @param factor how many times as many
 * @param millis from start to end
 */
public record Estimate(double factor, long millis) {

    /** Returns the estimates for half, twice and ten times the executors; none without stages. */
    static List<Estimate> of(Replay replay, long millis) {
        return replay.phases().isEmpty()
                ? List.of()
                : Stream.of(0.5, 2.0, 10.0)
                        .map(factor -> new Estimate(factor, Math.max(0, millis - replay.savingWithCores(factor))))
                        .toList();
    }
}
