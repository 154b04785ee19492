package io.evenkeel.internal.scheduler.spark;

/**
 * Consecutive encoded records that one map wrote for one reducer: the unit that passes through Spark's shuffle. Frames are not
 * compressed or encrypted, because Spark does both. Immutable by convention.
 *
 * @param sequence its number among the frames of this map for this reducer
 * @param layout the {@link KnownLayouts#fingerprint fingerprint} of the encoding
 * @param bytes holds the records in its first {@code length} bytes
 */
@SuppressWarnings("ArrayRecordComponent") // handed over once
record Frame(int map, int reducer, int sequence, int records, long layout, byte[] bytes, int length) {

    /** The approximate size of a frame's header, on the wire and on the heap. */
    static final int OVERHEAD_BYTES = 64;
}
