package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import java.util.Optional;

/**
 * A combiner made of three functions. A value that a function returns as the result is copied: it may be a cached row or a
 * reused buffer, and the next call may modify the result. Immutable.
 *
 * @param create returns the state of a key's first value
 * @param add returns the state after one more value
 * @param merge returns the merged state
 */
public record ObjectCombiner<V, C>(
        SerializableFunction<V, C> create, SerializableBiFunction<C, V, C> add, SerializableBiFunction<C, C, C> merge)
        implements Combiner<V, C> {

    /** Returns a combiner whose states start as a supplier's result. */
    public static <V, C> ObjectCombiner<V, C> from(
            SerializableSupplier<C> zero, SerializableBiFunction<C, V, C> add, SerializableBiFunction<C, C, C> merge) {
        return new ObjectCombiner<>(new FromZero<>(zero, add), add, merge);
    }

    private record FromZero<V, C>(SerializableSupplier<C> zero, SerializableBiFunction<C, V, C> add)
            implements SerializableFunction<V, C> {
        @Override
        public C apply(V value) throws Exception {
            return add.apply(zero.get(), value);
        }
    }

    /** Returns whether a state starts as the first value, and one function both adds and merges. */
    @SuppressWarnings("ReferenceEquality") // functions have no other equality
    boolean isReduce() {
        return create instanceof SameValue && (Object) add == merge;
    }

    /** Returns the parts of a value that the functions read. */
    PartsRead partsRead() {
        return create instanceof FromZero<V, C> first
                ? FunctionReads.ofAdd(add, first.zero())
                : FunctionReads.of(create).read(PartsRead.ALL).and(FunctionReads.ofAdd(add));
    }

    @Override
    public C create(V value) throws Exception {
        return ValueCopier.copyIfSame(create.apply(value), value);
    }

    @Override
    public C add(C combined, V value) throws Exception {
        return ValueCopier.copyIfSame(add.apply(combined, value), value);
    }

    @Override
    public C merge(C first, C second) throws Exception {
        return merge.apply(first, second);
    }

    @Override
    public GroupedAccumulator<V, C> accumulator() {
        return add instanceof Extremum extremum
                ? new GroupedExtrema<>(this, extremum.isMax())
                : new GroupedObjects<>(this);
    }

    @Override
    public Optional<PartsRead> readToSelect() {
        return create instanceof SameValue
                ? Selection.of(this)
                        .map(selection -> FunctionReads.of(selection.rank()).read(PartsRead.ALL))
                : Optional.empty();
    }

    @Override
    public boolean isDeferrable() {
        return add instanceof Extremum
                || add instanceof Selection
                || (LambdaAnalyzer.isPure(create) && LambdaAnalyzer.isPure(add));
    }

    @Override
    public boolean mayBuildObjects() {
        return !(create instanceof SameValue || add instanceof Extremum || add instanceof Selection);
    }

    @Override
    public String describe() {
        return "by a function";
    }
}
