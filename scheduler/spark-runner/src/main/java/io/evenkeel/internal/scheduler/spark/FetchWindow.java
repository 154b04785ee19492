package io.evenkeel.internal.scheduler.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Blocks that are fetched by one of Spark's shuffle readers. A reader returns blocks in any order, and tasks must read them in
 * the order of maps. So a share is divided into windows that are either small enough to be sorted in memory, or a single block.
 * Immutable.
 *
 * @param bytes the size of the blocks as Spark stores them
 */
record FetchWindow(BlockRange blocks, long bytes) {

    /** A non-empty block and its size. */
    record Block(int map, int reducer, long bytes) {}

    /** Divides a range into consecutive windows. They cover all of it, so wrong sizes cannot lose a block. */
    static List<FetchWindow> plan(BlockRange range, List<Block> blocks, long targetBytes) {
        Map<Integer, List<Block>> byMap = blocks.stream().collect(Collectors.groupingBy(Block::map));
        long[] mapBytes = new long[range.endMap() - range.firstMap()];
        blocks.forEach(block -> mapBytes[block.map() - range.firstMap()] += block.bytes());
        List<FetchWindow> windows = new ArrayList<>();
        for (Run maps : runs(mapBytes, targetBytes)) {
            BlockRange ofMaps = range.withMaps(range.firstMap() + maps.first(), range.firstMap() + maps.end());
            if (maps.bytes() <= targetBytes) {
                windows.add(new FetchWindow(ofMaps, maps.bytes()));
                continue;
            }
            int offset = range.firstReducer();
            long[] reducerBytes = new long[range.endReducer() - offset];
            byMap.getOrDefault(ofMaps.firstMap(), List.of())
                    .forEach(block -> reducerBytes[block.reducer() - offset] = block.bytes());
            for (Run reducers : runs(reducerBytes, targetBytes)) {
                windows.add(new FetchWindow(
                        ofMaps.withReducers(offset + reducers.first(), offset + reducers.end()), reducers.bytes()));
            }
        }
        return windows;
    }

    private record Run(int first, int end, long bytes) {}

    /** Groups consecutive sizes up to the target; a larger size is a run of its own. */
    private static List<Run> runs(long[] sizes, long targetBytes) {
        List<Run> runs = new ArrayList<>();
        int next = 0;
        while (next < sizes.length) {
            int first = next;
            long bytes = sizes[next++];
            while (next < sizes.length && bytes + sizes[next] <= targetBytes) {
                bytes += sizes[next++];
            }
            runs.add(new Run(first, next, bytes));
        }
        return runs;
    }
}
