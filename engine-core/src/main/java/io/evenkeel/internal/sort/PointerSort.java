package io.evenkeel.internal.sort;

import org.jspecify.annotations.Nullable;

/**
 * A stable sort of pairs of words: a prefix, compared as an unsigned number, and a reference to a row. It needs as much space again to
 * work in, and reserves none.
 *
 * <p>Many pairs are radix-sorted by the leading bytes of their prefixes, with one pass for each byte that is not the same everywhere,
 * and only as many bytes as are needed to separate that many pairs. Ranges that still differ in later bytes are sorted again in the same
 * way. Few pairs are sorted by insertion, and those with equal prefixes by merging. So it takes O(n log n) comparisons at most, and O(n)
 * for n equal keys.
 *
 * <p>Confined to one thread.
 */
public final class PointerSort {

    private static final int FEW = 64;

    /** The bits sorted beyond those that evenly spread prefixes need, so that few pairs collide by chance. */
    private static final int SPARE_BITS = 3;

    private final long[] pairs;
    private final long[] work;
    private final int workStart;
    private final @Nullable Ties ties;

    /** The order of pairs with equal prefixes. */
    @FunctionalInterface
    public interface Ties {
        int compare(long leftReference, long rightReference);
    }

    private PointerSort(long[] pairs, long[] work, int workStart, @Nullable Ties ties) {
        this.pairs = pairs;
        this.work = work;
        this.workStart = workStart;
        this.ties = ties;
    }

    /**
     * Sorts the first {@code count} pairs by their prefixes.
     *
     * @param pairs at least {@code 4 * count} long; the words after the pairs are overwritten
     */
    public static void sort(long[] pairs, int count) {
        if (4L * count > pairs.length) {
            throw new IllegalArgumentException("no room to sort " + count + " pairs in " + pairs.length + " longs");
        }
        new PointerSort(pairs, pairs, 2 * count, null).sort(0, count);
    }

    /**
     * Sorts the first {@code count} pairs by their prefixes.
     *
     * @param work another array of at least {@code 2 * count} words, which is overwritten
     */
    public static void sort(long[] pairs, int count, long[] work) {
        sort(pairs, 0, count, work, null);
    }

    /** Sorts a range of pairs by their prefixes, and then by {@code ties} if that is given. */
    public static void sort(long[] pairs, int from, int to, long[] work, @Nullable Ties ties) {
        if (2L * to > pairs.length || 2L * (to - from) > work.length) {
            throw new IllegalArgumentException(
                    "no room to sort " + (to - from) + " pairs in " + pairs.length + " and " + work.length + " longs");
        }
        new PointerSort(pairs, work, 0, ties).sort(from, to);
    }

    private void sort(int start, int end) {
        int rest = end - start <= FEW ? insertByPrefixes(start, end) : radixSort(start, end);
        if (rest == 0 && ties == null) {
            return;
        }
        int first = start;
        boolean isOneKey = true;
        for (int i = start + 1; i < end; i++) {
            long difference = pairs[2 * i] ^ pairs[2 * first];
            if (difference == 0) {
                continue;
            }
            if (difference >>> (Byte.SIZE * rest) == 0) {
                isOneKey = false;
                continue;
            }
            sortRest(first, i, isOneKey);
            first = i;
            isOneKey = true;
        }
        sortRest(first, end, isOneKey);
    }

    /** Sorts pairs whose prefixes differ only in their last bytes. */
    private void sortRest(int start, int end, boolean isOneKey) {
        if (!isOneKey) {
            sort(start, end);
        } else if (ties != null && end - start > 1) {
            mergeSort(start, end, ties);
        }
    }

    /**
     * Sorts by the first bytes that differ.
     *
     * @return the number of trailing bytes that were ignored
     */
    private int radixSort(int start, int end) {
        long differing = differingBits(start, end);
        int digits = Long.BYTES - Long.numberOfLeadingZeros(differing) / Byte.SIZE;
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(end - start) + SPARE_BITS;
        int last = digits;
        while (last > 0 && bits > 0) {
            last--;
            bits -= Long.bitCount(differing & (0xFFL << (Byte.SIZE * last)));
        }
        int[] counts = counts(start, end, last, digits);
        boolean isInPlace = true;
        for (int digit = last; digit < digits; digit++) {
            if ((differing & (0xFFL << (Byte.SIZE * digit))) != 0) {
                if (isInPlace) {
                    distribute(counts, digit, pairs, 2 * start, work, workStart, end - start);
                } else {
                    distribute(counts, digit, work, workStart, pairs, 2 * start, end - start);
                }
                isInPlace = !isInPlace;
            }
        }
        if (!isInPlace) {
            System.arraycopy(work, workStart, pairs, 2 * start, 2 * (end - start));
        }
        return last;
    }

    private long differingBits(int start, int end) {
        long differing = 0;
        for (int i = start + 1; i < end; i++) {
            differing |= pairs[2 * i] ^ pairs[2 * start];
        }
        return differing;
    }

    private int[] counts(int start, int end, int firstDigit, int digits) {
        int[] counts = new int[digits * 256];
        for (int i = start; i < end; i++) {
            long prefix = pairs[2 * i];
            for (int digit = firstDigit; digit < digits; digit++) {
                counts[slot(digit, prefix)]++;
            }
        }
        return counts;
    }

    private static int slot(int digit, long prefix) {
        return 256 * digit + ((int) (prefix >>> (8 * digit)) & 0xFF);
    }

    private static void distribute(int[] counts, int digit, long[] from, int start, long[] to, int toStart, int count) {
        int next = toStart;
        for (int value = 256 * digit; value < 256 * (digit + 1); value++) {
            int size = counts[value];
            counts[value] = next;
            next += 2 * size;
        }
        for (int i = start; i < start + 2 * count; i += 2) {
            int value = slot(digit, from[i]);
            int target = counts[value];
            to[target] = from[i];
            to[target + 1] = from[i + 1];
            counts[value] = target + 2;
        }
    }

    /** Sorts by whole prefixes, and returns 0 as the number of ignored bytes. */
    private int insertByPrefixes(int start, int end) {
        long[] all = pairs;
        for (int i = 2 * start + 2; i < 2 * end; i += 2) {
            long prefix = all[i];
            long address = all[i + 1];
            int to = i;
            for (; to > 2 * start && all[to - 2] + Long.MIN_VALUE > prefix + Long.MIN_VALUE; to -= 2) {
                all[to] = all[to - 2];
                all[to + 1] = all[to - 1];
            }
            all[to] = prefix;
            all[to + 1] = address;
        }
        return 0;
    }

    /** Sorts pairs with equal prefixes, so only their addresses move. */
    private void mergeSort(int start, int end, Ties order) {
        if (end - start < 2) {
            return;
        }
        int middle = (start + end) >>> 1;
        mergeSort(start, middle, order);
        mergeSort(middle, end, order);
        if (order.compare(pairs[2 * middle - 1], pairs[2 * middle + 1]) <= 0) {
            return;
        }
        int left = workStart + 1;
        int leftEnd = left + 2 * (middle - start);
        System.arraycopy(pairs, 2 * start, work, workStart, 2 * (middle - start));
        for (int target = 2 * start + 1, right = 2 * middle + 1; left < leftEnd; target += 2) {
            if (right > 2 * end || order.compare(work[left], pairs[right]) <= 0) {
                pairs[target] = work[left];
                left += 2;
            } else {
                pairs[target] = pairs[right];
                right += 2;
            }
        }
    }
}
