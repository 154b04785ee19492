package io.evenkeel.internal.exec.exchange;

import io.evenkeel.internal.record.Records;
import java.io.Serializable;
import java.util.List;

/**
 * How several tasks compute one hot partition of a reduce operator that cannot simply read it in parts. Immutable.
 *
 * <p>Each {@link Round} is an auxiliary stage between the shuffle and the operator. It has no tasks unless a partition is hot.
 * The driver divides a hot partition into P parts, and each round runs one task per part. Tasks exchange data through
 * <i>lanes</i>, which are partitions of the round's own shuffle: one lane per part, and two that any task may read.
 *
 * <pre>
 * hot partition -> round 0 (P tasks) -> lanes -> round 1 (P tasks) -> lanes -> finish (P tasks, or one)
 * </pre>
 *
 * <p>A task that runs again must write the same rows. If the shuffled rows have no deterministic order, its output must
 * therefore not depend on that order.
 */
public interface Redistribution extends Serializable {

    /** Returns the name of the rule in {@code explain()}. */
    String name();

    List<Round> rounds();

    /** Returns the inputs of {@link #finish}. */
    List<Source> sources();

    /**
     * Returns whether one task per part computes the result; otherwise a single task does, with part index 0. The parts must
     * return the rows in the order of an unsplit task, because the number of parts depends on the number of cores.
     */
    boolean splitsOutput();

    /** Returns how many times the average work of a slot a partition must have for the rounds to pay. */
    default double minSlotShares() {
        return 1;
    }

    /** Returns the most parts that are useful for a partition with this many records. */
    default int maxParts(long records) {
        return Integer.MAX_VALUE;
    }

    /** Opens the operator's result, or one part of it. */
    Records<Object> finish(ReduceInputs inputs, HotPart part) throws Exception;

    /** One auxiliary stage. Immutable. */
    interface Round extends Serializable {

        /** Returns the inputs of {@link #run}. */
        List<Source> sources();

        /** Runs one task. */
        void run(ReduceInputs inputs, HotPart part, LaneWriter output) throws Exception;
    }

    /**
     * One input of a task.
     *
     * @param index the number of the operator's input for {@link Kind#ROWS}, and otherwise that of an earlier round
     */
    record Source(Kind kind, int index) implements Serializable {

        /** Which rows are read. */
        public enum Kind {
            ROWS,
            OWN,
            SHARED,
            REST,
            LANES
        }

        /** Returns the task's part of the hot partition. Parts are consecutive in map order. */
        public static Source rows(int input) {
            return new Source(Kind.ROWS, input);
        }

        /** Returns the lane with the task's index. */
        public static Source own(int round) {
            return new Source(Kind.OWN, round);
        }

        /** Returns the lanes of all parts, as consecutive inputs that are fetched only if they are opened. */
        public static Source lanes(int round) {
            return new Source(Kind.LANES, round);
        }

        /** Returns the {@link HotPart#sharedLane}. */
        public static Source shared(int round) {
            return new Source(Kind.SHARED, round);
        }

        /** Returns the {@link HotPart#restLane}. */
        public static Source rest(int round) {
            return new Source(Kind.REST, round);
        }
    }
}
