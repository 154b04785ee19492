package io.evenkeel.internal.memory;

import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * A pool of large arrays that finished tasks and hash tables leave for later ones. A new array would be zeroed,
 * promoted out of the young generation, and fill the old one until a full GC.
 *
 * <p>The references are weak, so the pool holds no memory that is needed elsewhere: a full GC clears them, and one runs
 * before the JVM is out of memory.
 *
 * <p>With assertions on, a pooled array is poisoned at once, to expose stale readers.
 *
 * <p>Thread-safe: each array is taken out of its queue by one thread.
 */
public final class SpareArrays {
    /** Keeps nothing. */
    public static final SpareArrays NONE = new SpareArrays();

    /** Smaller arrays are not worth it. */
    static final int LEAST_BYTES = 1 << 14;

    /** Lengths repeat, except those of pages that were shrunk to the available memory. */
    private static final int MOST_LENGTHS = 256;

    private final Map<Integer, Queue<WeakReference<byte[]>>> bytes = new ConcurrentHashMap<>();
    private final Map<Integer, Queue<WeakReference<long[]>>> longs = new ConcurrentHashMap<>();
    private final Map<Integer, Queue<WeakReference<int[]>>> ints = new ConcurrentHashMap<>();

    /** Returns an array of zeros. */
    public long[] newLongs(int length) {
        return resize(new long[0], length);
    }

    /** Returns an array of zeros. */
    public int[] newInts(int length) {
        return resize(new int[0], length);
    }

    /** Works like {@link Arrays#copyOf}, and takes over the old array, which must not be used any more. */
    public long[] resize(long[] old, int length) {
        long[] array = length < LEAST_BYTES / Long.BYTES ? null : takeLongs(length);
        if (array == null) {
            array = Arrays.copyOf(old, length);
        } else {
            int copied = Math.min(old.length, length);
            System.arraycopy(old, 0, array, 0, copied);
            Arrays.fill(array, copied, length, 0);
        }
        release(old);
        return array;
    }

    /** Works like {@link #resize(long[], int)}. */
    public int[] resize(int[] old, int length) {
        int[] array = length < LEAST_BYTES / Integer.BYTES ? null : take(ints, length);
        if (array == null) {
            array = Arrays.copyOf(old, length);
        } else {
            int copied = Math.min(old.length, length);
            System.arraycopy(old, 0, array, 0, copied);
            Arrays.fill(array, copied, length, 0);
        }
        release(old);
        return array;
    }

    /**
     * Takes over an array. The caller drops its reference before anything can fail, since an array that is released
     * twice would get two owners.
     */
    public void release(long[] array) {
        if (this != NONE && array.length >= LEAST_BYTES / Long.BYTES) {
            give(array);
        }
    }

    private void release(int[] array) {
        if (this != NONE && array.length >= LEAST_BYTES / Integer.BYTES) {
            assert spoil(array);
            give(ints, array.length, array);
        }
    }

    /** Returns an array with arbitrary content: a spare one if there is one of this length. */
    byte[] anyBytes(int length) {
        byte[] spare = take(bytes, length);
        return spare == null ? new byte[length] : spare;
    }

    /** Returns an array with arbitrary content; null if there is none of this length. */
    long @Nullable [] takeLongs(int length) {
        return take(longs, length);
    }

    /** Adds an array that is no longer in use. */
    void give(byte[] array) {
        assert spoil(array);
        give(bytes, array.length, array);
    }

    /** Adds an array that is no longer in use. */
    void give(long[] array) {
        assert spoil(array);
        give(longs, array.length, array);
    }

    private static boolean spoil(byte[] array) {
        Arrays.fill(array, (byte) 0xA5);
        return true;
    }

    private static boolean spoil(int[] array) {
        Arrays.fill(array, 0xA5A5_A5A5);
        return true;
    }

    private static boolean spoil(long[] array) {
        Arrays.fill(array, 0xA5A5_A5A5_A5A5_A5A5L);
        return true;
    }

    private static <T> @Nullable T take(Map<Integer, Queue<WeakReference<T>>> spares, int length) {
        Queue<WeakReference<T>> ofLength = spares.get(length);
        if (ofLength == null) {
            return null;
        }
        for (WeakReference<T> spare = ofLength.poll(); spare != null; spare = ofLength.poll()) {
            T array = spare.get();
            if (array != null) {
                return array;
            }
        }
        return null;
    }

    private static <T> void give(Map<Integer, Queue<WeakReference<T>>> spares, int length, T array) {
        if (spares.size() >= MOST_LENGTHS) {
            spares.clear();
        }
        Queue<WeakReference<T>> ofLength = spares.computeIfAbsent(length, unused -> new ConcurrentLinkedQueue<>());
        for (WeakReference<T> oldest = ofLength.peek();
                oldest != null && oldest.get() == null;
                oldest = ofLength.peek()) {
            ofLength.remove(oldest);
        }
        ofLength.add(new WeakReference<>(array));
    }
}
