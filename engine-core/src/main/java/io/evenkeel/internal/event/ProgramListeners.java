package io.evenkeel.internal.event;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.event.EngineEvent;
import io.evenkeel.event.EventListener;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers events to the program's listeners in order, one at a time, on a thread that exists only while there are
 * events. A full queue blocks the publisher. The wait for a listener that does not return is bounded; until it returns,
 * events that do not fit in the queue are dropped.
 *
 * <p>Thread-safe: one lock, which is not held while a listener runs.
 */
final class ProgramListeners implements AutoCloseable {

    private static final int MOST_WAITING = 10_000;

    /** How long the thread waits for another event before it ends. */
    private static final long IDLE_MILLIS = 1_000;

    /** An event, and the listeners registered when it was published. */
    private record Entry(EngineEvent event, List<EventListener> listeners) {}

    private final long patienceNanos;

    @GuardedBy("this")
    private final Deque<Entry> waiting = new ArrayDeque<>();

    /** Replaced, never changed. */
    @GuardedBy("this")
    private List<EventListener> listeners = List.of();

    @GuardedBy("this")
    private @Nullable Thread thread;

    @GuardedBy("this")
    private long published;

    @GuardedBy("this")
    private long told;

    @GuardedBy("this")
    private long dropped;

    /** The listener that is running, and since when. */
    @GuardedBy("this")
    private @Nullable EventListener running;

    @GuardedBy("this")
    private long runningSinceNanos;

    /** Whether that listener has timed out. */
    @GuardedBy("this")
    private boolean isHeldUp;

    @GuardedBy("this")
    private boolean closed;

    ProgramListeners(Duration patience) {
        this.patienceNanos = patience.toNanos();
    }

    synchronized void add(EventListener listener) {
        List<EventListener> more = new ArrayList<>(listeners);
        more.add(listener);
        listeners = List.copyOf(more);
    }

    /** Removes a listener after delivering the events so far. */
    void remove(EventListener listener) {
        awaitTold();
        List<EventListener> known;
        synchronized (this) {
            known = listeners;
        }
        known.stream().filter(listener::equals).findFirst().ifPresent(this::forget);
    }

    @SuppressWarnings("ReferenceEquality") // a listener's own equals is user code
    private synchronized void forget(EventListener listener) {
        List<EventListener> fewer = new ArrayList<>(listeners);
        for (int i = 0; i < fewer.size(); i++) {
            if (fewer.get(i) == listener) {
                fewer.remove(i);
                break;
            }
        }
        listeners = List.copyOf(fewer);
    }

    void publish(EngineEvent event) {
        boolean isLate;
        synchronized (this) {
            if (listeners.isEmpty() || closed) {
                return;
            }
            isLate = waiting.size() >= MOST_WAITING && await(published - MOST_WAITING + 1);
            if (waiting.size() >= MOST_WAITING) {
                dropped++;
            } else {
                waiting.add(new Entry(event, listeners));
                published++;
                wakeThread();
            }
        }
        warnIf(isLate);
    }

    @GuardedBy("this")
    private void wakeThread() {
        if (thread != null) {
            notifyAll();
            return;
        }
        Thread started = new Thread(this::tellAll, "evenkeel-listeners");
        started.setDaemon(true);
        try {
            started.start();
            thread = started;
        } catch (OutOfMemoryError e) {
            log().debug("Cannot start the listener thread; retrying at the next event", e);
        }
    }

    private void tellAll() {
        for (Entry entry = next(); entry != null; entry = next()) {
            for (EventListener listener : entry.listeners()) {
                if (begin(listener)) {
                    EventBus.tell(listener, entry.event());
                    end();
                }
            }
            told();
        }
    }

    /** Returns the next event; null if none arrives in time, and this thread then ends. */
    private synchronized @Nullable Entry next() {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
        while (waiting.isEmpty() && !closed && end - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            } catch (InterruptedException e) {
                log().debug("The listener thread does not stop on interrupts", e);
            }
        }
        Entry next = waiting.poll();
        if (next == null) {
            thread = null;
            notifyAll();
        }
        return next;
    }

    /** Returns false if the listener was removed meanwhile. */
    @SuppressWarnings("ReferenceEquality") // a listener's own equals is user code
    private synchronized boolean begin(EventListener listener) {
        running = listener;
        runningSinceNanos = System.nanoTime();
        return listeners.stream().anyMatch(known -> known == listener);
    }

    private void end() {
        long lost;
        synchronized (this) {
            running = null;
            isHeldUp = false;
            lost = dropped;
            dropped = 0;
        }
        boolean ignored = Thread.interrupted(); // clears an interrupt that the listener left
        if (lost > 0) {
            log().warn("Dropped {} listener events, because a listener was too slow", lost);
        }
    }

    private synchronized void told() {
        running = null;
        told++;
        notifyAll();
    }

    void awaitTold() {
        boolean isLate;
        synchronized (this) {
            isLate = await(published);
        }
        warnIf(isLate);
    }

    /** Waits until this many events are delivered. Returns true if a listener timed out during the wait. */
    @GuardedBy("this")
    private boolean await(long wanted) {
        boolean interrupted = false;
        boolean isLate = false;
        while (told < wanted && !isHeldUp && Thread.currentThread() != thread) {
            long left = patienceNanos - (running == null ? 0 : System.nanoTime() - runningSinceNanos);
            if (left <= 0 || thread == null) {
                isHeldUp = true;
                isLate = true;
            } else {
                try {
                    TimeUnit.NANOSECONDS.timedWait(this, left);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return isLate;
    }

    private void warnIf(boolean isLate) {
        if (isLate) {
            log().warn(
                            "A listener takes longer than {} s for one event. Jobs continue without waiting for it.",
                            TimeUnit.NANOSECONDS.toSeconds(patienceNanos));
        }
    }

    synchronized boolean isTelling() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void close() {
        awaitTold();
        Thread last;
        synchronized (this) {
            closed = true;
            last = isHeldUp ? null : thread;
            notifyAll();
        }
        if (last != null && last != Thread.currentThread()) {
            try {
                last.join(TimeUnit.NANOSECONDS.toMillis(patienceNanos));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(ProgramListeners.class);
    }
}
