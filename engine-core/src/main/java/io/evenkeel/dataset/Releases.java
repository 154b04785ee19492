package io.evenkeel.dataset;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Detects unreachable plan nodes, so that their data can be deleted while the session runs. It needs no thread, because
 * the session polls it on each request. Thread-safe: only one thread takes each reference from the queue.
 *
 * @param <I> the id of the data to delete
 */
final class Releases<I> {

    private final ReferenceQueue<Object> queue = new ReferenceQueue<>();
    private final Set<Tracked<I>> tracked = ConcurrentHashMap.newKeySet();

    private static final class Tracked<I> extends PhantomReference<Object> {

        private final I id;

        Tracked(Object part, I id, ReferenceQueue<Object> queue) {
            super(part, queue);
            this.id = id;
        }
    }

    void track(Object part, I id) {
        try {
            tracked.add(new Tracked<>(part, id, queue));
        } finally {
            Reference.reachabilityFence(part); // released before it is in the set, it would stay there
        }
    }

    /** Releases the data of the nodes that have become unreachable. */
    @SuppressWarnings("unchecked") // only such are in this queue
    void drain(Consumer<I> release) {
        for (Object gone = queue.poll(); gone != null; gone = queue.poll()) {
            Tracked<I> reference = (Tracked<I>) gone;
            tracked.remove(reference);
            release.accept(reference.id);
        }
    }
}
