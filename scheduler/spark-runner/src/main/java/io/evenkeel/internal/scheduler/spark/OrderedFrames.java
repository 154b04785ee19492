package io.evenkeel.internal.scheduler.spark;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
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

    /** Returns the next chunk as one frame, or null at the end. */
    @Nullable
    Frame next() throws IOException {
        Frame first = nextFrame();
        return first == null || first.remaining() == 0 ? first : assemble(first);
    }

    private Frame assemble(Frame first) throws IOException {
        byte[] chunk = Arrays.copyOf(first.bytes(), first.length() + first.remaining());
        for (Frame last = first; last.remaining() > 0; ) {
            Frame part = nextFrame();
            if (part == null || part.sequence() != last.sequence() + 1) { // another block would start at 0
                throw new EngineException(
                        ErrorCode.CORRUPT_DATA,
                        "Spark's shuffle lost the frames after frame " + last.sequence() + " of map " + last.map()
                                + " for reducer " + last.reducer());
            }
            System.arraycopy(part.bytes(), 0, chunk, chunk.length - last.remaining(), part.length());
            last = part;
        }
        return new Frame(
                first.map(),
                first.reducer(),
                first.sequence(),
                first.records(),
                first.layout(),
                chunk,
                chunk.length,
                0);
    }

    private @Nullable Frame nextFrame() throws IOException {
        Iterator<Buffered> rest = sorted;
        if (rest == null) {
            while (fetched.hasNext()) {
                Frame frame = fetched.next();
                if (frame.map() == map && frame.reducer() == reducer && frame.sequence() == sequence) {
                    sequence++;
                    return frame;
                }
                buffered.add(new Buffered(frame.withBytes(IN_STORE), store.size()));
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
        return next.header().withBytes(store.get(next.number()));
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

    @Override
    public void close() throws IOException {
        store.close();
    }
}
