package io.evenkeel.internal.memory;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * Allocates a task's large arrays from the shared pool, and returns them when the task ends. It can't return them
 * earlier, because a reader may still be positioned in an array that its structure has released. Unreachable arrays are
 * garbage-collected as usual.
 *
 * <p>Confined to the task's thread.
 */
final class TaskArrays {

    private final SpareArrays spares;
    private final List<WeakReference<Object>> made = new ArrayList<>();

    /** The list size at which garbage-collected arrays are purged. */
    private int mostKnown = 1024;

    TaskArrays(SpareArrays spares) {
        this.spares = spares;
    }

    /** Returns an array with arbitrary content. */
    byte[] bytes(int length) {
        if (length < SpareArrays.LEAST_BYTES) {
            return new byte[length];
        }
        byte[] array = spares.anyBytes(length);
        know(array);
        return array;
    }

    /** Returns an array with arbitrary content. */
    long[] longs(int length) {
        if (length < SpareArrays.LEAST_BYTES / Long.BYTES) {
            return new long[length];
        }
        long[] array = spares.takeLongs(length);
        if (array == null) {
            array = new long[length];
        }
        know(array);
        return array;
    }

    private void know(Object array) {
        if (made.size() >= mostKnown) {
            made.removeIf(known -> known.get() == null);
            mostKnown = Math.max(mostKnown, 2 * made.size());
        }
        made.add(new WeakReference<>(array));
    }

    /** Hands all arrays back to the pool; the task has ended and no longer reads them. */
    void leave() {
        for (WeakReference<Object> known : made) {
            Object array = known.get();
            if (array instanceof byte[] bytes) {
                spares.give(bytes);
            } else if (array instanceof long[] longs) {
                spares.give(longs);
            }
        }
        made.clear();
    }
}
