package io.evenkeel.internal.plan;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.Partitioner;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The rule that assigns rows to reducers. */
public sealed interface Partitioning {

    /** Returns the number of reducers; at least 1. */
    int partitions();

    String describe();

    /** Returns the same rule with a user-specified number of reducers. */
    Partitioning withPartitions(int partitions);

    /** Returns whether the user specified the number of reducers. */
    boolean isCountExplicit();

    /** By the structural hash of the key. Immutable. */
    record Hash(int partitions, boolean isCountExplicit) implements Partitioning {

        /** Creates a partitioning whose number of reducers the engine chose. */
        public Hash(int partitions) {
            this(partitions, false);
        }

        @Override
        public String describe() {
            return "hash(" + partitions + ")";
        }

        @Override
        public Partitioning withPartitions(int changed) {
            return new Hash(changed, true);
        }
    }

    /** By the row's ordinal in its partition: rows are spread evenly. Immutable. */
    record RoundRobin(int partitions) implements Partitioning {

        @Override
        public String describe() {
            return "round-robin(" + partitions + ")";
        }

        @Override
        public Partitioning withPartitions(int changed) {
            return new RoundRobin(changed);
        }

        @Override
        public boolean isCountExplicit() {
            return true;
        }
    }

    /** By a user-defined function. Immutable. */
    record Custom(Partitioner<Object> partitioner) implements Partitioning {

        @Override
        public int partitions() {
            return partitioner.partitions();
        }

        @Override
        public String describe() {
            return "custom(" + partitions() + ")";
        }

        @Override
        public Partitioning withPartitions(int changed) {
            if (changed == partitions()) {
                return this;
            }
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the partitioner " + partitioner + " has " + partitions() + " partitions; create one that has "
                            + changed);
        }

        @Override
        public boolean isCountExplicit() {
            return true;
        }
    }

    /**
     * By ranges of a serializable order of the keys. The bounds come from a sample that the first job takes; once taken
     * they are part of the lineage and never change. A range includes its upper bound; a bound that occurs twice gets a
     * range of its own. Thread-safe.
     */
    record Range(
            int partitions, boolean isCountExplicit, Comparator<Object> order, AtomicReference<List<Object>> bounds)
            implements Partitioning {
        /** Creates a partitioning whose number of reducers the engine chose. */
        public Range(int partitions, Comparator<Object> order) {
            this(partitions, false, order, new AtomicReference<>());
        }

        @Override
        public String describe() {
            return "range(" + partitions + ")";
        }

        @Override
        public Partitioning withPartitions(int changed) {
            return new Range(changed, true, order, new AtomicReference<>());
        }
    }
}
