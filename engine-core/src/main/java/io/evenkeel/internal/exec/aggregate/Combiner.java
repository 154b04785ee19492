package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.lambda.PartsRead;
import java.io.Serializable;
import java.util.Optional;

/**
 * An aggregate function: it folds the values of a key into a state, and merges partial states. Merging must be
 * associative; states are merged in their order of arrival. Immutable.
 *
 * @param <V> the values
 * @param <C> the states
 */
public sealed interface Combiner<V, C> extends Serializable
        permits ObjectCombiner,
                LongCombiner,
                MomentsCombiner,
                CoMomentsCombiner,
                AllNumbers,
                TopCombiner,
                NumberCombiner,
                DecimalCombiner,
                MergingCombiner,
                PartsCombiner {

    /** Returns the state of one value. */
    C create(V value) throws Exception;

    /** Returns the state after one more value. It may modify and return the given state. */
    C add(C combined, V value) throws Exception;

    /** Returns the merged state. It may modify and return the first argument. */
    C merge(C first, C second) throws Exception;

    /** Returns an empty accumulator for the states of many groups. */
    default GroupedAccumulator<V, C> accumulator() {
        return new GroupedObjects<>(this);
    }

    /**
     * Returns whether the time at which it gets its {@linkplain CombinerInputs inputs} cannot be observed, if these are immutable.
     */
    default boolean isDeferrable() {
        return false;
    }

    /** Returns the parts by which it compares values if it {@linkplain #selectsValue selects one}; otherwise empty. */
    default Optional<PartsRead> readToSelect() {
        return Optional.empty();
    }

    /**
     * Returns what is read of the values, given what is read of a state, if that is one of them or a short list of them;
     * otherwise empty.
     */
    default Optional<PartsRead> readOfValues(PartsRead ofState) {
        return readToSelect().map(ofState::and);
    }

    /** Returns whether a state consists of a few of the values of its key, unchanged. */
    default boolean retainsValues() {
        return readOfValues(PartsRead.NOTHING).isPresent();
    }

    /** Returns whether a state is one of the values of its key, unchanged. */
    default boolean selectsValue() {
        return readToSelect().isPresent();
    }

    /** Returns whether the result is known to be the same for every order of the values, without differences in rounding. */
    default boolean isExactlyCommutative() {
        return false;
    }

    /** Returns whether a state is known to stay small however many values it has. */
    default boolean hasSmallState() {
        return false;
    }

    /** Returns whether a state may be an object of its own, such as a collection, rather than numbers or one of the values. */
    default boolean mayBuildObjects() {
        return false;
    }

    /** Returns a description for plans. */
    String describe();
}
