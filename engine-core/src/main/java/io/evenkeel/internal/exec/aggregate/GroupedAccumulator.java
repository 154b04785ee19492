package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.vector.Batch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the values of groups are combined to, group beside group: a group is a place. Does what the {@link Combiner} does that it
 * comes from. Confined to the task's thread.
 *
 * @param <V> the values
 * @param <C> what they are combined to
 */
abstract class GroupedAccumulator<V, C> {

    /** Begins a group with a value. */
    abstract void create(int group, @Nullable V value) throws Exception;

    /** Adds a value to a group. */
    abstract void add(int group, @Nullable V value) throws Exception;

    /** Begins a group with what was combined elsewhere. */
    abstract void put(int group, @Nullable C combined);

    /** Adds what was combined elsewhere to a group. */
    abstract void merge(int group, @Nullable C combined) throws Exception;

    /** What a group is combined to. */
    abstract @Nullable C get(int group);

    /**
     * Combines what was taken from some rows, one for each group that is named; {@code ~group} is one that has no value yet.
     * Throws what the combiner throws.
     *
     * @param input the first one that is this column's, in the order of {@link CombinerInputs#of}
     * @return the one behind its last
     */
    abstract int addAll(int[] groups, RowValues rows, int input) throws Exception;

    /** The descriptor of the codec whose columns are the numbers of a group; none where groups refer to objects. */
    Optional<String> numbers() {
        return Optional.empty();
    }

    /** Puts groups, from one on, into the rows of that codec; false if one has something else than numbers. */
    boolean store(int first, Batch into) {
        return false;
    }

    /** Merges rows of that codec, one for each group that is named, as by {@link #addAll}. */
    void mergeAll(int[] groups, Batch rows) {
        throw new IllegalStateException("groups are no numbers");
    }

    /** Makes room for so many groups. */
    abstract void resize(int groups);

    /** What a group takes here, without objects that it refers to. */
    abstract long groupBytes();

    /** Whether groups refer to objects, which may grow with every value. */
    final boolean hasObjects() {
        return numbers().isEmpty();
    }

    /** The place of a group that is named as for {@link #addAll}. */
    static int place(int group) {
        return group ^ (group >> (Integer.SIZE - 1));
    }

    /** Whether groups may grow with their values at present, so that they have to be measured again and again. */
    boolean mayGrow() {
        return false;
    }

    /** What all groups take beyond their first value, as far as that is known without measuring them. */
    long grownBytes() {
        return 0;
    }
}
