package io.evenkeel.internal.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.LoggerFactory;

/**
 * The message queue of one endpoint. The dispatcher's threads drain it, one at a time. A faster sender gets
 * backpressure.
 *
 * <p>Thread-safe: one lock, under which the endpoint is never called.
 */
final class Inbox implements Runnable {

    /** The number of messages handled before another endpoint has its turn. */
    private static final int TURN = 64;

    /** A connection that has more bytes here is not read from until half of them are handled. */
    private static final long MOST_BYTES = 64 << 20;

    /** A call to the endpoint. */
    interface Delivery {

        void to(Endpoint endpoint) throws Exception;

        /** Returns the memory that it occupies while it is queued. */
        default long bytes() {
            return 0;
        }
    }

    private final Endpoint endpoint;
    private final Executor threads;

    @GuardedBy("this")
    private final Deque<Delivery> waiting = new ArrayDeque<>();

    /** The callbacks of senders that wait for room. */
    @GuardedBy("this")
    private final List<Runnable> holding = new ArrayList<>(0);

    @GuardedBy("this")
    private boolean isScheduled;

    @GuardedBy("this")
    private boolean isStopped;

    @GuardedBy("this")
    private long bytes;

    Inbox(Endpoint endpoint, Executor threads) {
        this.endpoint = endpoint;
        this.threads = threads;
        put(Endpoint::onStart);
    }

    /** Adds a delivery; returns false if the endpoint has stopped. */
    boolean put(Delivery delivery) {
        synchronized (this) {
            if (isStopped) {
                return false;
            }
            waiting.add(delivery);
            bytes += delivery.bytes();
            if (isScheduled) {
                return true;
            }
            isScheduled = true;
        }
        threads.execute(this);
        return true;
    }

    synchronized boolean isFull() {
        return bytes > MOST_BYTES;
    }

    /** Resumes a paused sender: now, or when there is room. */
    void whenThereIsRoom(Runnable goOn) {
        synchronized (this) {
            if (bytes > MOST_BYTES / 2) {
                holding.add(goOn);
                return;
            }
        }
        goOn.run();
    }

    private void dealtWith(Delivery delivery) {
        List<Runnable> free = List.of();
        synchronized (this) {
            bytes -= delivery.bytes();
            if (!holding.isEmpty() && bytes <= MOST_BYTES / 2) {
                free = List.copyOf(holding);
                holding.clear();
            }
        }
        free.forEach(Runnable::run);
    }

    /** Handles the queued messages, and accepts no more. */
    void stop() {
        put(Endpoint::onStop);
        synchronized (this) {
            isStopped = true;
        }
    }

    @Override
    public void run() {
        for (int i = 0; i < TURN; i++) {
            Delivery next;
            synchronized (this) {
                next = waiting.poll();
                if (next == null) {
                    isScheduled = false;
                    return;
                }
            }
            try {
                next.to(endpoint);
            } catch (Throwable e) { // any failure: senders wait for the later messages
                tell(e);
            }
            dealtWith(next);
        }
        threads.execute(this);
    }

    private void tell(Throwable problem) {
        try {
            endpoint.onError(problem);
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(Inbox.class).warn("an endpoint failed while it handled a failure", e);
        }
    }
}
