package io.evenkeel.stats;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** The accumulator updates that have not been merged yet. Thread-safe: a non-blocking queue. */
final class Taken {

    private final Queue<Object> waiting = new ConcurrentLinkedQueue<>();

    /** Enqueues an update. Always returns true, since the update still has to be merged. */
    boolean add(Object gathered) {
        return waiting.add(gathered);
    }

    void forEach(Consumer<Object> merge) {
        for (Object next = waiting.poll(); next != null; next = waiting.poll()) {
            merge.accept(next);
        }
    }
}
