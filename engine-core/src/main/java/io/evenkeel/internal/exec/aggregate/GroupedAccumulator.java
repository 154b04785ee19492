package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.memory.SpareArrays;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The aggregation states of many groups, indexed by group id. It computes the same as the {@link Combiner} that created it, but
 * built-in functions keep their states in primitive arrays and update them a batch at a time. Confined to the task's thread.
 *
 * <p>Methods that take an array of groups follow {@link io.evenkeel.internal.hash.GroupByHash#add}: the first row of a group has
 * the complement {@code ~id}. All methods throw what the combiner throws.
 *
 * @param <V> the values
 * @param <C> the states
 */
abstract class GroupedAccumulator<V, C> {

    /**
     * The states of more groups are prefetched. They would fit into the second-level cache, but the scan and the joins evict
     * them between two batches.
     */
    static final int CACHED_GROUPS = 1 << 9;

    /** Starts a group with a value. */
    abstract void create(int group, @Nullable V value) throws Exception;

    /** Adds a value to a group. */
    abstract void add(int group, @Nullable V value) throws Exception;

    /** Starts a group with a partial state, which it may retain and modify. */
    abstract void put(int group, @Nullable C state) throws Exception;

    /** Merges a partial state into a group. */
    abstract void merge(int group, @Nullable C state) throws Exception;

    /** Returns the state of a group. */
    abstract @Nullable C get(int group);

    /**
     * Adds a batch of rows, each to its group.
     *
     * @param input the index of this accumulator's first input in {@link CombinerInputs#of}
     * @return the index after its last input
     */
    abstract int addAll(int[] groups, RowValues rows, int input) throws Exception;

    /** Leaves a batch to a pass that several accumulators share. Returns false if it needs {@link #addAll} instead. */
    boolean deferTo(LateSums sums, int[] groups, RowValues rows, int input) {
        return false;
    }

    /** Returns the descriptor of the codec of the states, if they consist of a fixed number of primitives. */
    Optional<String> stateDescriptor() {
        return Optional.empty();
    }

    /** Returns whether a state is or contains null, which that codec does not accept. */
    boolean hasNulls() {
        return false;
    }

    /** Fills a batch of that codec with the states of consecutive groups. Requires that there are no nulls. */
    void store(int first, Batch into) {
        throw new IllegalStateException("the states are not primitive");
    }

    /** Merges a batch of that codec, each row into its group. Requires that there are no nulls. */
    void mergeAll(int[] groups, Batch states) throws Exception {
        throw new IllegalStateException("the states are not primitive");
    }

    /**
     * Returns a new batch of the states of consecutive groups if they are currently words or bytes; otherwise null.
     * It has fewer rows if they are large.
     *
     * @param types an empty builder, which is widened to choose the row type
     */
    @Nullable
    Batch tryStore(int first, int count, BatchBuilder types) {
        return null;
    }

    /** Merges a batch of any row type without creating its objects. Returns false, having merged nothing, if it cannot. */
    boolean tryMerge(int[] groups, Batch states) throws Exception {
        return false;
    }

    /** Adds a batch of tuples of its {@link RawInputs} in the same way. */
    boolean tryAddRaw(int[] groups, Batch inputs) {
        return false;
    }

    /** Returns whether the states are stored as rows in columns. It then merges batches of any row type. */
    boolean storesRows() {
        return false;
    }

    /** Returns a new batch of the stored rows of consecutive groups: {@code count} of them, or fewer if they are large. */
    Batch storedRows(int first, int count) {
        throw new IllegalStateException("the states are not stored as rows");
    }

    /** Works like {@link #storedRows}, but may reuse the memory of its previous result. */
    Batch transientRows(int first, int count) {
        return storedRows(first, count);
    }

    /** Returns the accumulators of the elements if a state is an array of several aggregates. */
    List<GroupedAccumulator<Object, Object>> parts() {
        return List.of();
    }

    /** Loads the states of some groups into the CPU cache, so that the misses overlap. */
    void prefetch(int[] groups, int count) {}

    /** Grows to this many groups, and may exchange its arrays with a pool. */
    abstract void resize(int groups, SpareArrays arrays);

    /** May leave its arrays to a pool. The states must not be used any more. */
    void release(SpareArrays arrays) {}

    /** Returns the memory that every group takes, used or not. */
    abstract long groupBytes();

    /** Returns the memory beyond {@link #groupBytes} that is known without measuring objects. */
    long variableBytes() {
        return 0;
    }

    /** Returns whether the states currently refer to objects, whose size only {@link StateSizes} can estimate. */
    boolean holdsObjects() {
        return false;
    }

    /** Returns for how many groups the objects of the states may be created at a time. */
    int groupsAtATime() {
        return Batch.MAX_ROWS;
    }

    /** Returns whether a state consists of several objects when it is encoded. */
    boolean encodesObjects() {
        return holdsObjects();
    }

    /** Returns whether the states are values such as numbers and dates, which are encoded one by one but cheaply. */
    boolean holdsSmallValues() {
        return false;
    }

    /** Returns what {@link StateSizes} measures of a group: the state, or those of its parts that hold objects. */
    @Nullable
    Object heldObjects(int group) {
        return get(group);
    }

    /** Returns the id of a group, which may be given as its complement. */
    static int id(int group) {
        return group ^ (group >> (Integer.SIZE - 1));
    }

    /**
     * Loads the states of some groups, of {@code width} words each, into the CPU cache. The caller must store the
     * result.
     */
    static long prefetchRows(long[] states, int width, int[] groups, int count) {
        long sum = 0;
        for (int row = 0; row < count; row++) {
            int at = id(groups[row]) * width;
            sum += states[at] + states[at + width - 1];
        }
        return sum;
    }
}
