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
 * Brings every event to every listener, in one order. The engine's own listeners are told at once, those of the program by
 * {@link ProgramListeners}: what these do, or fail to do, holds nothing up.
 *
 * <p>Thread-safe: one lock, held while own listeners run.
 */
public final class EventBus implements AutoCloseable {

    /** How long a listener may take for one event before the engine goes on without it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @GuardedBy("this")
    private final List<EventListener> own = new ArrayList<>();

    private final ProgramListeners program;

    public EventBus() {
        this(PATIENCE);
    }

    /** @param patience how long a listener of the program may take for one event before nobody waits for it any more */
    EventBus(Duration patience) {
        this.program = new ProgramListeners(patience);
    }

    /** From now on a listener of the program is told of everything. */
    public void add(EventListener listener) {
        program.add(listener);
    }

    /** The listener is told of nothing that happens from now on. */
    public void remove(EventListener listener) {
        program.remove(listener);
    }

    /** From now on a part of the engine is told of everything, by the thread on which it happens. */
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

    /** Tells one listener; what it throws is a warning. */
    static void tell(EventListener listener, EngineEvent event) {
        try {
            listener.on(event);
        } catch (Throwable e) { // also an Error: a library that is missing is no reason to end jobs
            LoggerFactory.getLogger(EventBus.class)
                    .warn("A listener failed on {}", event, Thrown.of(e).printable());
        }
    }

    /** Returns when the program's listeners know of all that has happened, or one takes too long. */
    public void awaitTold() {
        program.awaitTold();
    }

    /** Whether a listener of the program makes this call. */
    public boolean isTelling() {
        return program.isTelling();
    }

    /**
     * Refuses what a listener of the program must not call, since jobs wait for listeners.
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

    /** Tells the program's listeners of what has happened, and ends their thread. Idempotent. */
    @Override
    public void close() {
        program.close();
    }
}
