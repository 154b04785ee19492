package io.evenkeel.internal.codec;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Idle objects that one thread at a time may use. A thread usually gets back the one that it returned last, through a slot on a
 * cache line of its own, so threads that borrow for every row do not slow each other down. Thread-safe.
 */
final class InstancePool<T> {
    private static final int SLOTS = 64;
    private static final int SLOT_SPACING = 32;

    private final AtomicReferenceArray<@Nullable T> slots = new AtomicReferenceArray<>((SLOTS + 1) * SLOT_SPACING);

    /** The objects whose slots were taken. */
    private final ConcurrentLinkedQueue<T> others = new ConcurrentLinkedQueue<>();

    /** Returns an idle object, or null if the caller has to create one. */
    @Nullable
    T take() {
        T own = slots.getAndSet(slot(), null);
        return own != null ? own : others.poll();
    }

    void giveBack(T instance) {
        if (!slots.compareAndSet(slot(), null, instance)) {
            others.add(instance);
        }
    }

    /** Returns the number of idle objects. */
    int size() {
        return others.size()
                + (int) IntStream.range(0, slots.length())
                        .filter(slot -> slots.get(slot) != null)
                        .count();
    }

    /** The first slot does not share a cache line with the length of the array. */
    @SuppressWarnings("deprecation") // threadId() needs JDK 19
    private static int slot() {
        return (1 + (int) (Thread.currentThread().getId() % SLOTS)) * SLOT_SPACING;
    }
}
