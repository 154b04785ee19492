package io.evenkeel.internal.event;

import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accompanies an event with facts for the event log and the web UI that the public event has no field for. Immutable. */
public sealed interface EventDetail {

    /**
     * Why a task attempt or a job failed.
     *
     * @param stackTrace as the JVM prints it; empty if there is none
     * @param inputRow the row that the task was processing; null if it is unknown
     */
    record Failure(
            String message, String stackTrace, @Nullable String inputRow) implements EventDetail {}

    /**
     * Further results of a successful task attempt.
     *
     * @param cachedRows how many rows it read from cached partitions
     * @param added its updates of double accumulators
     */
    record Success(long cachedRows, List<Update> added) implements EventDetail {

        /** Copies the updates. */
        public Success {
            added = List.copyOf(added);
        }
    }

    /**
     * An amount that is added to an accumulator.
     *
     * @param amount a {@link Long} or a {@link Double}
     */
    record Update(int id, String name, Number amount) {

        /** Returns the sum of two updates of one accumulator. */
        public Update plus(Update other) {
            if (amount instanceof Double) {
                return new Update(id, name, amount.doubleValue() + other.amount.doubleValue());
            }
            return new Update(id, name, amount.longValue() + other.amount.longValue());
        }
    }

    /** A listener of the engine that also receives details. */
    interface Listener extends EventListener {

        /** Called instead of {@link #on(EngineEvent)} for an event that has a detail. */
        void on(EngineEvent event, EventDetail detail);
    }
}
