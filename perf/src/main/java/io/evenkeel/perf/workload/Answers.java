package io.evenkeel.perf.workload;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The query results of one run. Each query is a part of the run: computing its result is timed, verifying it is not.
 * Confined to one thread.
 */
public final class Answers {

    private final RunMeter meter;
    private Digest digest = new Digest(0, 0);

    public Answers(RunMeter meter) {
        this.meter = meter;
    }

    /**
     * Computes the digest of a query result.
     *
     * @param <A> the result type
     */
    public interface Check<A> {
        Digest of(A answer) throws Exception;
    }

    /** Runs a query and records its time under its name. */
    public <A> void ask(String question, Callable<A> answer, Check<? super A> check) throws Exception {
        A computed = meter.part(question, answer);
        digest = digest.with(meter.unmeasured(() -> check.of(computed)));
    }

    /** Runs a query whose result is a collection of rows. */
    public <R> void rows(String question, Callable<? extends Collection<R>> answer, Function<R, Long> hash)
            throws Exception {
        ask(question, answer, rows -> Digest.ofRows(rows, hash));
    }

    /** Runs a query whose result is a map with one row per entry. */
    public <K, V> void groups(String question, Callable<Map<K, V>> answer, BiFunction<K, V, Long> hash)
            throws Exception {
        ask(
                question,
                answer,
                groups -> Digest.ofRows(groups.entrySet(), group -> hash.apply(group.getKey(), group.getValue())));
    }

    /** Returns the combined digest of all results. */
    public Digest digest() {
        return digest;
    }
}
