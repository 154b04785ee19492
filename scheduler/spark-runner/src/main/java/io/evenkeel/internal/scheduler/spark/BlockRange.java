package io.evenkeel.internal.scheduler.spark;

/**
 * The shuffle blocks that the maps in {@code [firstMap, endMap)} wrote for the reducers in {@code [firstReducer, endReducer)}.
 * Immutable.
 */
record BlockRange(int firstMap, int endMap, int firstReducer, int endReducer) {

    BlockRange withMaps(int first, int end) {
        return new BlockRange(first, end, firstReducer, endReducer);
    }

    BlockRange withReducers(int first, int end) {
        return new BlockRange(firstMap, endMap, first, end);
    }
}
