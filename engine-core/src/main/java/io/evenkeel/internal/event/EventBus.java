package io.evenkeel.internal.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import io.evenkeel.internal.error.Thrown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Delivers every event to every listener, in one order. The engine's own listeners are called synchronously, the
 * program's through {@link ProgramListeners}, so that a slow or failing one does not stall the engine.
 *
 * <p>Thread-safe: one lock, held while the engine's listeners run.
 */
public final class EventBus implements AutoCloseable {

    /** How long a listener may take for one event before the engine continues without it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @GuardedBy("this")
    private final List<EventListener> own = new ArrayList<>();

    private final ProgramListeners program;

    public EventBus() {
        this(PATIENCE);
    }

    /**
     * @param patience how long a listener of the program may take for one event before the engine stops waiting for it
     */
    EventBus(Duration patience) {
        this.program = new ProgramListeners(patience);
    }

    /** Adds a listener of the program, which receives all later events. */
    public void add(EventListener listener) {
        program.add(listener);
    }

    /** Removes a listener, which receives no later events. */
    public void remove(EventListener listener) {
        program.remove(listener);
    }

    /** Adds a listener of the engine, which receives all later events on the publishing thread. */
    public synchronized void addOwn(EventListener listener) {
        own.add(listener);
    }

    public void publish(EngineEvent event) {
        publish(event, null);
    }

    /** Publishes an event, with a detail for those of the engine's listeners that accept one. */
    public synchronized void publish(EngineEvent event, @Nullable EventDetail detail) {
        for (EventListener listener : own) {
            if (detail != null && listener instanceof EventDetail.Listener detailed) {
                tell(same -> detailed.on(same, detail), event);
            } else {
                tell(listener, event);
            }
        }
        program.publish(event);
    }

    /** Calls one listener, and logs anything that it throws as a warning. */
    static void tell(EventListener listener, EngineEvent event) {
        try {
            listener.on(event);
        } catch (Throwable e) { // also an Error: a library that is missing is no reason to end jobs
            LoggerFactory.getLogger(EventBus.class)
                    .warn("A listener failed on {}", event, Thrown.of(e).printable());
        }
    }

    /** Waits until the program's listeners have received all events so far, or one of them times out. */
    public void awaitTold() {
        program.awaitTold();
    }

    /** Returns whether the caller is a listener of the program. */
    public boolean isTelling() {
        return program.isTelling();
    }

    /**
     * Rejects a call from a listener of the program, since jobs wait for listeners.
     *
     * @param call for the message
     * @throws EngineException with {@link ErrorCode#INVALID_ARGUMENT}
     */
    public void refuseListeners(String call) {
        if (isTelling()) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    call + " is called by a listener, which jobs wait for. Call it from another thread.");
        }
    }

    /** Delivers pending events to the program's listeners, and ends their thread. Idempotent. */
    @Override
    public void close() {
        program.close();
    }
}
