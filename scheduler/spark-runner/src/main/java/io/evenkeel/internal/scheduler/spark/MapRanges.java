package io.evenkeel.internal.scheduler.spark;

import java.util.Arrays;

/** Splits the input of a hot reducer into ranges of maps with about equal numbers of records. Stateless. */
final class MapRanges {

    private MapRanges() {}

    /** Returns the number of parts beyond which the largest map output dominates. */
    static int maxParts(long[] recordsByMap) {
        long largest = Arrays.stream(recordsByMap).max().orElse(0);
        return largest == 0
                ? 1
                : (int) Math.ceil((double) Arrays.stream(recordsByMap).sum() / largest);
    }

    /** Returns the first map of each part, followed by the number of maps. */
    static int[] boundaries(long[] recordsByMap, int parts) {
        double total = (double) Arrays.stream(recordsByMap).sum();
        int[] boundaries = new int[parts + 1];
        int map = 0;
        long before = 0;
        for (int part = 1; part < parts; part++) {
            while (map < recordsByMap.length && before + recordsByMap[map] / 2.0 <= total * part / parts) {
                before += recordsByMap[map++];
            }
            boundaries[part] = map;
        }
        boundaries[parts] = recordsByMap.length;
        return boundaries;
    }
}
