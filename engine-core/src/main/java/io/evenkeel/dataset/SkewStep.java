package io.evenkeel.dataset;

import io.evenkeel.config.ByteSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** One step of skew handling. A {@link Skew} is a chain of steps. Immutable. */
public sealed interface SkewStep {

    /** One side of a join. */
    enum Side {
        LEFT,
        RIGHT;

        /** Returns the opposite side. */
        public Side other() {
            return this == LEFT ? RIGHT : LEFT;
        }
    }

    /** Drops and counts the rows with these keys. */
    record DropKeys(List<Object> keys) implements SkewStep {
        public DropKeys(Collection<?> keys) {
            this(Collections.unmodifiableList(new ArrayList<Object>(keys)));
        }
    }

    /** Drops and counts the rows of the most frequent keys. */
    record DropHottest(int keys, double sampleFraction) implements SkewStep {
        /** Rejects a key count below 1 and a fraction outside (0, 1]. */
        public DropHottest {
            requirePositive("keys", keys);
            requireFraction(sampleFraction);
        }
    }

    /** Sets the number of reduce tasks. */
    record Partitions(int partitions) implements SkewStep {
        /** Rejects a partition count below 1. */
        public Partitions {
            requirePositive("partitions", partitions);
        }
    }

    /**
     * Aggregates by salted key first, and then by the original key.
     *
     * @param salts the number of parts into which a key is split
     * @param hotKeys the number of most frequent keys to salt; if empty, all keys are salted
     */
    record TwoStage(int salts, Optional<Integer> hotKeys, double sampleFraction) implements SkewStep {
        /** Rejects counts below 1 and a fraction outside (0, 1]. */
        public TwoStage {
            requirePositive("salts", salts);
            hotKeys.ifPresent(keys -> requirePositive("hot keys", keys));
            requireFraction(sampleFraction);
        }
    }

    /**
     * Broadcasts one side to every executor if it is small enough.
     *
     * @param side the side to broadcast; if empty, the smaller of the sides that the join type allows
     * @param threshold the maximum size in memory; if empty, {@code evenkeel.skew.broadcast.threshold}
     */
    record BroadcastSide(Optional<Side> side, Optional<ByteSize> threshold) implements SkewStep {}

    /**
     * Splits the rows of each hot key across several reducers, and replicates the matching rows to all of them.
     *
     * @param hotKeys the maximum number of hot keys per side
     * @param maxSalts the maximum number of reducers per key
     */
    record SplitKeys(int hotKeys, double sampleFraction, int maxSalts) implements SkewStep {
        /** Rejects counts below 1 and a fraction outside (0, 1]. */
        public SplitKeys {
            requirePositive("hot keys", hotKeys);
            requireFraction(sampleFraction);
            requirePositive("salts", maxSalts);
        }
    }

    /** Salts all rows of one side, and replicates each row of the other side once per salt. */
    record SaltAll(Side spread, int salts) implements SkewStep {
        /** Rejects a salt count below 1. */
        public SaltAll {
            requirePositive("salts", salts);
        }
    }

    /** Chooses a strategy from a sample. */
    record Auto() implements SkewStep {}

    private static void requirePositive(String what, int number) {
        if (number < 1) {
            throw new IllegalArgumentException("the number of " + what + " must be at least 1, not " + number);
        }
    }

    private static void requireFraction(double fraction) {
        if (!(fraction > 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the sample fraction must be above 0 and at most 1, not " + fraction);
        }
    }
}
