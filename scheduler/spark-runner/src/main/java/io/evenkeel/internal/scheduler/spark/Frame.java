package io.evenkeel.internal.scheduler.spark;

/**
 * Consecutive encoded records that one map wrote for one reducer: the unit that passes through Spark's shuffle. Frames are not
 * compressed or encrypted, because Spark does both. A chunk of more than {@link #MAX_BYTES}, such as one large row, is split
 * into consecutive frames. Immutable by convention.
 *
 * @param sequence its number among the frames of this map for this reducer
 * @param records how many the whole chunk has
 * @param layout the {@link KnownLayouts#fingerprint fingerprint} of the encoding
 * @param bytes holds the records in its first {@code length} bytes
 * @param remaining how many bytes of the chunk follow in later frames
 */
@SuppressWarnings("ArrayRecordComponent") // handed over once
record Frame(int map, int reducer, int sequence, int records, long layout, byte[] bytes, int length, int remaining) {

    /** The approximate size of a frame's header, on the wire and on the heap. */
    static final int OVERHEAD_BYTES = 64;

    /** Spark's serialised writer copies a frame twice, and fails the task unless it fits in the task's execution memory. */
    static final int MAX_BYTES = 256 << 10;

    /** Returns this frame with its bytes in another array. */
    Frame withBytes(byte[] other) {
        return new Frame(map, reducer, sequence, records, layout, other, length, remaining);
    }
}
