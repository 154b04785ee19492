package io.evenkeel.internal.exec.window;

import java.util.Arrays;

/** The n smallest sort key prefixes of each group. It reserves no memory. Confined to the task's thread. */
final class LeadingPrefixes {
    private final int ranks;
    private final boolean isDense;

    /** For each group its prefixes in ascending order, padded with the largest long. */
    private long[] prefixes = {};

    private long excluded;

    /** @param isDense whether equal prefixes count once */
    LeadingPrefixes(int ranks, boolean isDense) {
        this.ranks = ranks;
        this.isDense = isDense;
    }

    /** Returns the number of groups that it has room for. */
    int capacity() {
        return prefixes.length / ranks;
    }

    long bytes(int groups) {
        return (long) Long.BYTES * ranks * groups;
    }

    void grow(int groups) {
        int length = prefixes.length;
        prefixes = Arrays.copyOf(prefixes, Math.multiplyExact(groups, ranks));
        Arrays.fill(prefixes, length, prefixes.length, Long.MAX_VALUE);
    }

    void clear() {
        prefixes = new long[0];
    }

    /** Returns whether a group has n prefixes below this one. Once true, that stays so. */
    boolean excludes(int group, long prefix) {
        return prefix > prefixes[(group + 1) * ranks - 1];
    }

    /** Returns about how many of the added prefixes are excluded. */
    long excluded() {
        return excluded;
    }

    void add(int group, long prefix) {
        int last = (group + 1) * ranks - 1;
        excluded += prefixes[last] != Long.MAX_VALUE && prefixes[last] != prefix ? 1 : 0;
        if (prefix < prefixes[last]) {
            int found = Arrays.binarySearch(prefixes, group * ranks, last, prefix);
            if (found < 0 || !isDense) {
                int at = found < 0 ? ~found : found;
                System.arraycopy(prefixes, at, prefixes, at + 1, last - at);
                prefixes[at] = prefix;
            }
        }
    }
}
