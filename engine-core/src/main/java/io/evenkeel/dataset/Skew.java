package io.evenkeel.dataset;

import io.evenkeel.config.ByteSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The skew handling of a join or aggregation: a chain of steps that deal with hot keys. For example:
 *
 * <pre>{@code
 * orders.withSkew(Skew.dropKeys(List.of("test")).then(Skew.broadcast()).then(Skew.splitKeys())).join(customers)
 * }</pre>
 *
 * <p>Steps that drop keys or set the partition count take effect, and the chain continues. Of the other steps, the
 * first applicable one is used: a broadcast is skipped if the side is too large, and key splitting if no key is hot. If
 * none applies, the operation runs normally. A step that would change the result of the given join type is rejected
 * when the operation is called. Steps that inspect the data run a job immediately. Immutable.
 */
public final class Skew {

    private static final double SAMPLE = 0.1;
    private static final int SALTS = 10;
    private static final int HOT_KEYS = 100;
    private static final int MOST_SALTS = 100;

    private final List<SkewStep> steps;

    private Skew(List<SkewStep> steps) {
        this.steps = List.copyOf(steps);
    }

    private static Skew of(SkewStep step) {
        return new Skew(List.of(step));
    }

    /**
     * Chooses a strategy from a sample. A join broadcasts a small side or else splits hot keys; an aggregation uses two
     * stages for hot keys.
     */
    public static Skew auto() {
        return of(new SkewStep.Auto());
    }

    /** Drops the rows with these keys from both sides. An accumulator and the event log have their number. */
    public static Skew dropKeys(Collection<?> keys) {
        return of(new SkewStep.DropKeys(keys));
    }

    /**
     * Drops the rows of the left side's most frequent keys, found in a 10% sample. Reports them like {@link #dropKeys}.
     */
    public static Skew dropHottest(int keys) {
        return of(new SkewStep.DropHottest(keys, SAMPLE));
    }

    /** Sets the number of reduce tasks. This helps with many moderately large keys, but not with a single hot key. */
    public static Skew partitions(int partitions) {
        return of(new SkewStep.Partitions(partitions));
    }

    /** Aggregates in two stages, first salting each key into ten parts. */
    public static Skew twoStage() {
        return twoStage(SALTS);
    }

    /** Aggregates in two stages, first salting each key into {@code salts} parts. */
    public static Skew twoStage(int salts) {
        return of(new SkewStep.TwoStage(salts, Optional.empty(), SAMPLE));
    }

    /** Aggregates in two stages, salting only the {@code hotKeys} most frequent keys, found in a 10% sample. */
    public static Skew twoStageOfHotKeys(int hotKeys, int salts) {
        return of(new SkewStep.TwoStage(salts, Optional.of(hotKeys), SAMPLE));
    }

    /**
     * Broadcasts a side whose size is at most {@code evenkeel.skew.broadcast.threshold} to every executor. Of the sides
     * that the join type allows, the right one is tried first.
     */
    public static Skew broadcast() {
        return of(new SkewStep.BroadcastSide(Optional.empty(), Optional.empty()));
    }

    /** Broadcasts the given side to every executor if its size in memory, as objects, is at most {@code threshold}. */
    public static Skew broadcast(SkewStep.Side side, ByteSize threshold) {
        return of(new SkewStep.BroadcastSide(Optional.of(side), Optional.of(threshold)));
    }

    /** Finds up to 100 hot keys per side in a 10% sample, and splits each across up to 100 reducers. */
    public static Skew splitKeys() {
        return splitKeys(HOT_KEYS, SAMPLE, MOST_SALTS);
    }

    /**
     * Finds hot keys in a sample, and splits each across as many reducers as its rows need.
     *
     * @param hotKeys the maximum number of hot keys per side
     * @param sampleFraction the fraction of rows to sample, above 0 and at most 1
     * @param maxSalts the maximum number of reducers per key
     */
    public static Skew splitKeys(int hotKeys, double sampleFraction, int maxSalts) {
        return of(new SkewStep.SplitKeys(hotKeys, sampleFraction, maxSalts));
    }

    /**
     * Salts every key of one side into {@code salts} parts, and replicates each row of the other side {@code salts}
     * times.
     */
    public static Skew saltAndReplicate(SkewStep.Side spread, int salts) {
        return of(new SkewStep.SaltAll(spread, salts));
    }

    /** Returns a chain of these steps followed by those of {@code next}. */
    public Skew then(Skew next) {
        List<SkewStep> all = new ArrayList<>(steps);
        all.addAll(next.steps);
        return new Skew(all);
    }

    /** Returns these steps with the given partition count, which overrides any that they set. */
    Skew inPartitions(int partitions) {
        List<SkewStep> all = new ArrayList<>();
        all.add(new SkewStep.Partitions(partitions));
        steps.stream().filter(step -> !(step instanceof SkewStep.Partitions)).forEach(all::add);
        return new Skew(all);
    }

    /** Returns the steps in order. */
    public List<SkewStep> steps() {
        return steps;
    }

    @Override
    public String toString() {
        return steps.toString();
    }
}
