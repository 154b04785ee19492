package io.evenkeel.internal.plan;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** An operator that merges partitions without a shuffle. Immutable. */
public sealed interface MergeOperator extends Serializable {

    String describe();

    /** Returns the number of output partitions for these input partition counts; by default that of the first input. */
    default int partitions(List<Integer> inputs) {
        return inputs.get(0);
    }

    /** Returns the input partitions of an output partition, in order; by default the same index of each input. */
    default List<Part> parts(int partition, List<Integer> inputs) {
        List<Part> parts = new ArrayList<>();
        for (int input = 0; input < inputs.size(); input++) {
            parts.add(new Part(input, partition));
        }
        return parts;
    }

    /** Returns whether the output rows depend on the order of the input rows. */
    boolean dependsOnOrder();

    /** Returns whether the output order may change on recomputation even if the input order does not. */
    boolean losesOrder();

    /** One partition of one input. */
    record Part(int input, int partition) implements Serializable {}

    /** The first row of each input as a pair, then the second of each, and so on; inputs are equally long. */
    record Zip() implements MergeOperator {
        @Override
        public String describe() {
            return "zip";
        }

        @Override
        public boolean dependsOnOrder() {
            return true;
        }

        @Override
        public boolean losesOrder() {
            return false;
        }
    }

    /** Applies a function to the rows of two partitions. */
    record ZipPartitions(SerializableBiFunction<Iterator<Object>, Iterator<Object>, Iterator<Object>> function)
            implements MergeOperator {
        @Override
        public String describe() {
            return "zip partitions";
        }

        @Override
        public boolean dependsOnOrder() {
            return true;
        }

        @Override
        public boolean losesOrder() {
            return false;
        }
    }

    /** Each row of one input with each of the other, as pairs. */
    record Cartesian() implements MergeOperator {
        @Override
        public String describe() {
            return "cartesian product";
        }

        @Override
        public int partitions(List<Integer> inputs) {
            return Math.multiplyExact(inputs.get(0), inputs.get(1));
        }

        @Override
        public List<Part> parts(int partition, List<Integer> inputs) {
            return List.of(new Part(0, partition / inputs.get(1)), new Part(1, partition % inputs.get(1)));
        }

        @Override
        public boolean dependsOnOrder() {
            return false;
        }

        @Override
        public boolean losesOrder() {
            return false;
        }
    }

    /** Concatenates adjacent partitions of one input to reduce their number. */
    record Coalesce(int wanted) implements MergeOperator {
        @Override
        public String describe() {
            return "coalesce(" + wanted + ")";
        }

        @Override
        public int partitions(List<Integer> inputs) {
            return Math.min(wanted, inputs.get(0));
        }

        @Override
        public List<Part> parts(int partition, List<Integer> inputs) {
            int end = bound(partition + 1, inputs);
            List<Part> parts = new ArrayList<>();
            for (int part = bound(partition, inputs); part < end; part++) {
                parts.add(new Part(0, part));
            }
            return parts;
        }

        private int bound(int partition, List<Integer> inputs) {
            return (int) ((long) inputs.get(0) * partition / partitions(inputs));
        }

        @Override
        public boolean dependsOnOrder() {
            return false;
        }

        @Override
        public boolean losesOrder() {
            return false;
        }
    }

    /**
     * Applies a reduce operator, partition by partition, to inputs that are already partitioned by key.
     *
     * @param combinesOnMapSide whether an aggregation would do so if its input had to be shuffled
     */
    record ReduceInPlace(ReduceOperator operator, List<KeyedSide> sides, boolean combinesOnMapSide)
            implements MergeOperator {

        /** Copies the sides. */
        public ReduceInPlace {
            sides = List.copyOf(sides);
        }

        @Override
        public String describe() {
            return operator.describe() + ", in place";
        }

        @Override
        public boolean dependsOnOrder() {
            return false;
        }

        @Override
        public boolean losesOrder() {
            return operator.traits().orderDependsOnMemory();
        }
    }

    /** The functions that extract key and value from the rows of an input. */
    record KeyedSide(SerializableFunction<Object, Object> key, SerializableFunction<Object, Object> value)
            implements Serializable {}
}
