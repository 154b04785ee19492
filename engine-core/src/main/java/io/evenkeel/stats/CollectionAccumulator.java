package io.evenkeel.stats;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.id.AccumulatorId;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An accumulator that collects elements into a list, in unspecified order. The list is held in memory, so its size is
 * limited. Thread-safe: guarded by one lock.
 *
 * @param <T> the element type, which a codec must be able to serialize; elements may be null
 */
public final class CollectionAccumulator<T> extends Accumulator {

    private final int limit;

    @GuardedBy("this")
    private transient List<T> elements = new ArrayList<>();

    private transient Taken taken = new Taken();

    /**
     * Creates an empty accumulator.
     *
     * @param id an id that is unique within the session
     * @param name the display name
     * @param limit the maximum number of elements
     */
    public CollectionAccumulator(int id, String name, int limit) {
        this(new AccumulatorId(0, id), name, limit);
    }

    /**
     * Creates an empty accumulator.
     *
     * @param limit the maximum number of elements
     */
    public CollectionAccumulator(AccumulatorId id, String name, int limit) {
        super(id, name);
        this.limit = limit;
    }

    /**
     * Adds to this copy.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if the task adds more than the limit
     */
    public synchronized void add(T element) {
        if (elements.size() >= limit) {
            throw tooMany();
        }
        elements.add(element);
    }

    /**
     * Returns the elements: on the driver those of all accepted attempts, and in a task those of this attempt so far.
     *
     * @throws EngineException with {@link ErrorCode#OUT_OF_MEMORY} if the limit was exceeded
     */
    public synchronized List<T> value() {
        settle();
        if (elements.size() > limit) {
            throw tooMany();
        }
        return Collections.unmodifiableList(new ArrayList<>(elements));
    }

    private EngineException tooMany() {
        return new EngineException(
                ErrorCode.OUT_OF_MEMORY,
                "the accumulator '" + name() + "' holds its elements in memory, and has more than " + limit
                        + ": give collectionAccumulator a higher limit, or write the elements as a dataset");
    }

    @Override
    public synchronized Optional<Object> gathered() {
        return elements.isEmpty() ? Optional.empty() : Optional.of(new ArrayList<>(elements));
    }

    /**
     * Merges the elements of a copy. Retains at most one element beyond the limit, so that {@link #value} detects the
     * overflow.
     */
    @Override
    @SuppressWarnings("unchecked") // a copy of this one gathered it
    public synchronized void merge(Object gathered) {
        for (T element : (Collection<T>) gathered) {
            if (elements.size() <= limit) {
                elements.add(element);
            }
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
        synchronized (this) {
            elements = new ArrayList<>();
        }
        taken = new Taken();
    }

    @Override
    public synchronized String toString() {
        settle();
        return name() + " = " + elements.size() + " elements";
    }
}
