package io.evenkeel.stats;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.id.AccumulatorId;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An accumulator with user-defined add and merge functions. Thread-safe: guarded by one lock, under which these
 * functions run.
 *
 * @param <A> the input type
 * @param <R> the value type, which a codec must be able to serialize
 */
public final class CustomAccumulator<A, R> extends Accumulator {

    private final R zero;
    private final SerializableBiFunction<R, A, R> add;
    private final SerializableBiFunction<R, R, R> merge;

    @GuardedBy("this")
    private transient @Nullable R value;

    @GuardedBy("this")
    private transient @Nullable RuntimeException failure;

    private transient Taken taken = new Taken();

    /**
     * Creates an accumulator.
     *
     * @param id an id that is unique within the session
     * @param name the display name
     * @param zero the initial value, which must be serializable; the functions receive a copy
     * @param add adds one input to a value; may modify and return its first argument
     * @param merge merges two values; must be associative and commutative
     */
    public CustomAccumulator(
            int id, String name, R zero, SerializableBiFunction<R, A, R> add, SerializableBiFunction<R, R, R> merge) {
        this(new AccumulatorId(0, id), name, zero, add, merge);
    }

    /**
     * Creates an accumulator.
     *
     * @param zero the initial value, which must be serializable; the functions receive a copy
     * @param add adds one input to a value; may modify and return its first argument
     * @param merge merges two values; must be associative and commutative
     */
    public CustomAccumulator(
            AccumulatorId id,
            String name,
            R zero,
            SerializableBiFunction<R, A, R> add,
            SerializableBiFunction<R, R, R> merge) {
        super(id, name);
        this.zero = zero;
        this.add = add;
        this.merge = merge;
    }

    /** Adds to this copy. */
    public synchronized void add(A amount) throws Exception {
        value = add.apply(current(), amount);
    }

    /**
     * Returns the value: on the driver that of all accepted attempts, and in a task that of this attempt so far.
     *
     * @throws EngineException with {@link ErrorCode#JOB_FAILED} if values could not be merged
     */
    public synchronized R value() {
        settle();
        RuntimeException failed = failure;
        if (failed != null) {
            throw failed;
        }
        return current();
    }

    @GuardedBy("this")
    private R current() {
        R present = value;
        return present == null ? ValueCopier.copy(zero) : present;
    }

    @Override
    public synchronized Optional<Object> gathered() {
        return Optional.ofNullable(value);
    }

    @Override
    @SuppressWarnings("unchecked") // a copy of this one gathered it
    public synchronized void merge(Object gathered) {
        try {
            value = merge.apply(current(), (R) gathered);
        } catch (Throwable e) {
            Thrown thrown = Thrown.of(e);
            failure = new EngineException(
                    ErrorCode.JOB_FAILED,
                    "the values of the accumulator '" + name() + "' can't be merged: " + thrown.text(),
                    thrown.printable());
        }
    }

    @Override
    public boolean take(Object gathered) {
        return taken.add(gathered);
    }

    @Override
    public synchronized void settle() {
        taken.forEach(this::merge);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        taken = new Taken();
    }

    @Override
    public synchronized String toString() {
        settle();
        return name() + " = " + (failure == null ? current() : failure);
    }
}
