package io.evenkeel.stats;

import io.evenkeel.internal.id.AccumulatorId;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.Optional;

/**
 * An accumulator that sums {@code double} values. The rounding error depends on the order in which tasks finish.
 * Thread-safe.
 */
public final class DoubleAccumulator extends Accumulator {

    private transient OwnedSum sum = new OwnedSum(DoubleAccumulator::plus);

    /**
     * Creates an accumulator that starts at zero.
     *
     * @param id an id that is unique within the session
     * @param name the display name
     */
    public DoubleAccumulator(int id, String name) {
        this(new AccumulatorId(0, id), name);
    }

    public DoubleAccumulator(AccumulatorId id, String name) {
        super(id, name);
    }

    /** Adds two doubles that are passed and returned as raw bits. */
    private static long plus(long a, long b) {
        return Double.doubleToRawLongBits(Double.longBitsToDouble(a) + Double.longBitsToDouble(b));
    }

    /** Adds to this copy. */
    public void add(double amount) {
        sum.add(Double.doubleToRawLongBits(amount));
    }

    /** Returns the sum: on the driver that of all accepted attempts, and in a task that of this attempt so far. */
    public double value() {
        return Double.longBitsToDouble(sum.get());
    }

    @Override
    public Optional<Object> gathered() {
        double value = value();
        return value == 0 ? Optional.empty() : Optional.of(value);
    }

    @Override
    public boolean startAgain() {
        sum = new OwnedSum(DoubleAccumulator::plus);
        return true;
    }

    @Override
    public void merge(Object gathered) {
        add((Double) gathered);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        sum = new OwnedSum(DoubleAccumulator::plus);
    }

    @Override
    public String toString() {
        return name() + " = " + value();
    }
}
