package io.evenkeel.internal.exec.broadcast;

import io.evenkeel.internal.codec.CodecRegistry;

/** A broadcast value from which each executor builds another object once. Its tasks get that object in place of the value. */
public interface BuiltOnExecutor {

    /** An object and the storage memory that it takes. */
    record Built(Object value, long bytes) {}

    /** Returns an estimate of its length when it is encoded. */
    long encodedBytes();

    /** Builds an object that any number of threads may read. */
    Built build(CodecRegistry codecs);
}
