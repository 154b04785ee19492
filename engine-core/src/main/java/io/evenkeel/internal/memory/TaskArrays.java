package io.evenkeel.internal.memory;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the large arrays of one task out of those that others have left, and leaves them to the next ones when the task ends:
 * not before, since whoever reads records may still stand in an array that its structure has given up. Those that nobody can
 * reach any more are collected meanwhile, as any are.
 *
 * <p>Confined to the task's thread.
 */
final class TaskArrays {

    private final SpareArrays spares;
    private final List<WeakReference<Object>> made = new ArrayList<>();

    /** When so many are known, those that were collected are forgotten. */
    private int mostKnown = 1024;

    TaskArrays(SpareArrays spares) {
        this.spares = spares;
    }

    /** An array of bytes, which mean nothing. */
    byte[] bytes(int length) {
        if (length < SpareArrays.LEAST_BYTES) {
            return new byte[length];
        }
        byte[] spare = spares.takeBytes(length);
        byte[] array = spare == null ? new byte[length] : spare;
        know(array);
        return array;
    }

    /** An array of longs, which mean nothing. */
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

    /** Leaves all arrays to others: the task is over, and nobody reads in them any more. */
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
