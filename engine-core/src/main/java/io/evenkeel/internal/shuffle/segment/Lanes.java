package io.evenkeel.internal.shuffle.segment;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The buffers of all reducers, a lane for each layout; with many layouts several share a lane. Confined to the task's thread. */
final class Lanes implements Iterable<Lane> {

    /** The maximum number of layouts buffered at once; with more, some chunks become small. */
    private static final int MOST = 16;

    private final int reducers;
    private final List<Lane> lanes = new ArrayList<>();

    Lanes(int reducers) {
        this.reducers = reducers;
    }

    /** Returns the lane for a layout. It may still hold another layout's rows, which the caller must flush first. */
    Lane of(int layout) {
        for (Lane lane : lanes) {
            if (lane.layout() == layout) {
                return lane;
            }
        }
        if (lanes.size() == MOST) {
            return lanes.get(layout % MOST);
        }
        Lane added = new Lane(reducers, layout);
        lanes.add(added);
        return added;
    }

    /** Returns the number of buffered bytes. */
    long bytes() {
        long bytes = 0;
        for (Lane lane : lanes) {
            bytes += lane.bytes();
        }
        return bytes;
    }

    /** Returns the number of buffered rows of a reducer. */
    long records(int reducer) {
        long records = 0;
        for (Lane lane : lanes) {
            ReducerBuffer buffer = lane.filled(reducer);
            records += buffer == null ? 0 : buffer.records();
        }
        return records;
    }

    @Override
    public Iterator<Lane> iterator() {
        return lanes.iterator();
    }

    /** Drops all buffers. */
    void clear() {
        lanes.clear();
    }
}
