package io.evenkeel.internal.task;

import io.evenkeel.id.NodeId;
import io.evenkeel.id.ShuffleId;
import io.evenkeel.internal.cache.TemporaryCache;
import io.evenkeel.internal.exec.operator.Operator;
import io.evenkeel.internal.exec.operator.RowSource;
import io.evenkeel.internal.exec.operator.StoredSource;
import io.evenkeel.internal.plan.MergeOperator;
import io.evenkeel.internal.plan.ReduceOperator;
import io.evenkeel.storage.StorageLevel;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link StageProgram} that executes one plan node. It refers to its inputs by their indexes in the
 * program, so that no step references another. Immutable.
 */
public sealed interface Step extends Serializable {

    /** Returns the indexes of its input steps. */
    List<Integer> inputs();

    /** Returns the input partitions of one of its partitions, in order. */
    List<Place> reads(int partition);

    /** Returns this step with remapped input indexes; an input that is not retained is omitted if possible. */
    Step moved(IntUnaryOperator places, BitSet kept);

    /** Returns the plan node, for steps at which a task may override how a partition is read; otherwise null. */
    default @Nullable NodeId node() {
        return null;
    }

    /** Calls the visitor's method for this kind of step. */
    <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X;

    /** A partition of a step. */
    record Place(int step, int partition) {

        @Override // hand-written, as in the ids: the JDK's generated one takes 30 ms to bootstrap
        public boolean equals(@Nullable Object other) {
            return other instanceof Place that && step == that.step && partition == that.partition;
        }

        @Override
        public int hashCode() {
            return 31 * step + partition;
        }
    }

    /** A visitor with one method per kind of step. */
    interface Visitor<R, X extends Exception> {

        R source(SourceStep step) throws X;

        R pipe(PipeStep step) throws X;

        R cache(CacheStep step) throws X;

        R union(UnionStep step) throws X;

        R merge(MergeStep step) throws X;

        R reduce(ReduceStep step) throws X;
    }

    /** Reads a source. */
    record SourceStep(RowSource<?> source) implements Step {

        @Override
        public @Nullable NodeId node() {
            return source instanceof StoredSource stored ? stored.dataset() : null;
        }

        @Override
        public List<Integer> inputs() {
            return List.of();
        }

        @Override
        public List<Place> reads(int partition) {
            return List.of();
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            return this;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.source(this);
        }
    }

    /** Applies a narrow operator to another step. */
    record PipeStep(int input, Operator<?, ?> operator) implements Step {
        @Override
        public List<Integer> inputs() {
            return List.of(input);
        }

        @Override
        public List<Place> reads(int partition) {
            return List.of(new Place(input, partition));
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            return new PipeStep(places.applyAsInt(input), operator);
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.pipe(this);
        }
    }

    /**
     * Caches the rows of another step, or reads them from the cache.
     *
     * @param dataset identifies the cached rows
     * @param temporary null if the program has asked for the cache
     */
    record CacheStep(
            int input,
            NodeId dataset,
            StorageLevel level,
            @Nullable TemporaryCache temporary) implements Step {

        /** Returns the step for a {@link TemporaryCache} with this message. */
        public CacheStep asTemporary(@Nullable String lostMessage) {
            return new CacheStep(input, dataset, level, new TemporaryCache(lostMessage));
        }

        @Override
        public NodeId node() {
            return dataset;
        }

        @Override
        public List<Integer> inputs() {
            return List.of(input);
        }

        @Override
        public List<Place> reads(int partition) {
            return List.of(new Place(input, partition));
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            return new CacheStep(places.applyAsInt(input), dataset, level, temporary);
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.cache(this);
        }
    }

    /**
     * Concatenates the partitions of several steps.
     *
     * @param first the output index of each input's first partition; ascending
     */
    record UnionStep(List<Integer> inputs, List<Integer> first) implements Step {

        /** Copies the lists. */
        public UnionStep {
            inputs = List.copyOf(inputs);
            first = List.copyOf(first);
        }

        @Override
        public List<Place> reads(int partition) {
            return List.of(at(partition));
        }

        /** Returns the input partition that an output partition maps to. */
        Place at(int partition) {
            int found = Collections.binarySearch(first, partition);
            int input = found >= 0 ? found : -found - 2;
            return new Place(inputs.get(input), partition - first.get(input));
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            List<Integer> left = new ArrayList<>();
            List<Integer> numbers = new ArrayList<>();
            for (int input = 0; input < inputs.size(); input++) {
                if (kept.get(inputs.get(input))) {
                    left.add(places.applyAsInt(inputs.get(input)));
                    numbers.add(first.get(input));
                }
            }
            return new UnionStep(left, numbers);
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.union(this);
        }
    }

    /**
     * Merges partitions of several steps.
     *
     * @param partitions the partition count of each input
     */
    record MergeStep(List<Integer> inputs, List<Integer> partitions, MergeOperator operator, NodeId node)
            implements Step {

        /** Copies the lists. */
        public MergeStep {
            inputs = List.copyOf(inputs);
            partitions = List.copyOf(partitions);
        }

        @Override
        public List<Place> reads(int partition) {
            return operator.parts(partition, partitions).stream()
                    .map(part -> new Place(inputs.get(part.input()), part.partition()))
                    .toList();
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            return new MergeStep(inputs.stream().map(places::applyAsInt).toList(), partitions, operator, node);
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.merge(this);
        }
    }

    /**
     * Reads shuffles.
     *
     * @param hasSubpartitions whether one of them is written in subpartitions
     */
    record ReduceStep(
            List<ShuffleId> shuffles,
            ReduceOperator operator,
            @Nullable NodeId node,
            boolean hasSubpartitions) implements Step {

        /** Copies the shuffles. */
        public ReduceStep {
            shuffles = List.copyOf(shuffles);
        }

        @Override
        public List<Integer> inputs() {
            return List.of();
        }

        @Override
        public List<Place> reads(int partition) {
            return List.of();
        }

        @Override
        public Step moved(IntUnaryOperator places, BitSet kept) {
            return this;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.reduce(this);
        }
    }
}
