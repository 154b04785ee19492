package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one fetch window in the order of map, reducer and sequence. Frames of the window's first block stream through;
 * all others are buffered until the window is exhausted. Confined to the task's thread.
 */
final class OrderedFrames implements Closeable {

    private static final byte[] IN_STORE = {};

    /** A frame whose records are in the store. */
    private record Buffered(Frame header, int number) {}

    private static final Comparator<Buffered> ORDER = Comparator.comparing(
            Buffered::header,
            Comparator.comparingInt(Frame::map).thenComparingInt(Frame::reducer).thenComparingInt(Frame::sequence));

    private final Iterator<Frame> fetched;
    private final FrameStore store;
    private final List<Buffered> buffered = new ArrayList<>();
    private @Nullable Iterator<Buffered> sorted;

    // the block that is being returned, and its next frame
    private int map;
    private int reducer;
    private int sequence;

    /** @param store holds frames that arrive early; closed with this object */
    OrderedFrames(BlockRange window, Iterator<Frame> fetched, FrameStore store) {
        this.fetched = fetched;
        this.store = store;
        this.map = window.firstMap();
        this.reducer = window.firstReducer();
    }

    /** Returns the next frame, or null at the end. */
    @Nullable
    Frame next() throws IOException {
        Iterator<Buffered> rest = sorted;
        if (rest == null) {
            while (fetched.hasNext()) {
                Frame frame = fetched.next();
                if (frame.map() == map && frame.reducer() == reducer && frame.sequence() == sequence) {
                    sequence++;
                    return frame;
                }
                buffered.add(new Buffered(withBytes(frame, IN_STORE), store.size()));
                store.add(frame.bytes());
            }
            buffered.sort(ORDER);
            rest = buffered.iterator();
            sorted = rest;
        }
        if (!rest.hasNext()) {
            return null;
        }
        Buffered next = rest.next();
        advanceTo(next.header());
        return withBytes(next.header(), store.get(next.number()));
    }

    private void advanceTo(Frame frame) {
        int expected = frame.map() == map && frame.reducer() == reducer ? sequence : 0;
        if (frame.sequence() != expected) {
            throw new EngineException(
                    ErrorCode.CORRUPT_DATA,
                    "Spark's shuffle returned frame " + frame.sequence() + " of map " + frame.map() + " for reducer "
                            + frame.reducer() + " where frame " + expected + " was expected");
        }
        map = frame.map();
        reducer = frame.reducer();
        sequence = expected + 1;
    }

    private static Frame withBytes(Frame frame, byte[] bytes) {
        return new Frame(
                frame.map(), frame.reducer(), frame.sequence(), frame.records(), frame.layout(), bytes, frame.length());
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
