package io.evenkeel.stats;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sum that one thread updates for each row, and other threads occasionally. The first thread to add becomes the
 * owner, and adds without the locked instruction of an {@link AtomicLong}, which would wait for all its earlier writes.
 *
 * <p>Thread-safe. The owner's part is published with release and acquire semantics, so a reader sees all earlier
 * additions and the owner's actions before them. As with a {@link java.util.concurrent.atomic.LongAdder}, a sum read
 * during concurrent updates is not an atomic snapshot.
 */
final class OwnedSum {

    private static final VarHandle OWNER = field("owner", Thread.class);
    private static final VarHandle OWN = field("own", long.class);

    private final LongBinaryOperator plus;

    /** A thread only ever stores itself here, permanently, so a plain read suffices to check its own ownership. */
    private @Nullable Thread owner;

    /** The owner's part of the sum. Only the owner writes it. */
    private long own;

    private final AtomicLong others = new AtomicLong();

    /** @param plus adds two sums, of which 0 is the empty one */
    OwnedSum(LongBinaryOperator plus) {
        this.plus = plus;
    }

    private static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.lookup().findVarHandle(OwnedSum.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    void add(long amount) {
        Thread thread = Thread.currentThread();
        Thread first = owner;
        if (first == thread || (first == null && OWNER.compareAndSet(this, null, thread))) {
            OWN.setRelease(this, plus.applyAsLong(own, amount));
        } else {
            others.accumulateAndGet(amount, plus);
        }
    }

    /** Returns the sum of all earlier additions. */
    long get() {
        return plus.applyAsLong((long) OWN.getAcquire(this), others.get());
    }

    /** Returns the sum of the current thread's additions, and fails if another one is the owner. */
    long getOwn() {
        add(0);
        if (owner != Thread.currentThread()) {
            throw new IllegalStateException("another thread owns the sum");
        }
        return own;
    }
}
