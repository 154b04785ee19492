package io.evenkeel.stats;

import io.evenkeel.internal.id.AccumulatorId;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.Optional;

/** An accumulator that sums {@code long} values. Thread-safe. */
public final class LongAccumulator extends Accumulator {

    private transient OwnedSum sum = new OwnedSum(Long::sum);

    /** Whether this is the copy for a stage whose functions only add to it. */
    @SuppressWarnings("UnusedVariable") // the analysis of functions sets and reads it
    private boolean isWriteOnly;

    /**
     * Creates an accumulator that starts at zero.
     *
     * @param id an id that is unique within the session
     * @param name the display name
     */
    public LongAccumulator(int id, String name) {
        this(new AccumulatorId(0, id), name);
    }

    public LongAccumulator(AccumulatorId id, String name) {
        super(id, name);
    }

    /** Adds to this copy. */
    public void add(long amount) {
        sum.add(amount);
    }

    /** Returns the sum: on the driver that of all accepted attempts, and in a task that of this attempt so far. */
    public long value() {
        return sum.get();
    }

    @SuppressWarnings("UnusedMethod") // the engine calls it to defer additions
    private long addedByThread() {
        return sum.getOwn();
    }

    @Override
    public Optional<Object> gathered() {
        return Optional.of(sum.get());
    }

    @Override
    public boolean startAgain() {
        sum = new OwnedSum(Long::sum);
        return true;
    }

    @Override
    public void merge(Object gathered) {
        add((Long) gathered);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        in.defaultReadObject();
        sum = new OwnedSum(Long::sum);
    }

    @Override
    public String toString() {
        return name() + " = " + value();
    }
}
