package io.evenkeel.internal.task;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.StructuralHash;

/**
 * Where the key and the value of a shuffled record lie, without decoding them: for keys that are equal if their bytes are.
 * Confined to the task's thread.
 */
final class EncodedRecord {

    private final Codec<Object> keyCodec;

    private byte[] array = new byte[0];
    private int start;
    private int keyLength;

    EncodedRecord(Codec<Object> keyCodec) {
        this.keyCodec = keyCodec;
    }

    /** Skips the key of the record that is next; false if its key is not one of those that are taken. */
    boolean skipKey(ByteReader in) {
        array = in.array();
        start = in.position();
        keyCodec.skip(in);
        keyLength = in.position() - start;
        return true;
    }

    /** The array with the key, and right behind it the value. */
    byte[] array() {
        return array;
    }

    int start() {
        return start;
    }

    int keyLength() {
        return keyLength;
    }

    /** The structural hash of the key. */
    long hash() {
        return StructuralHash.hashBytes(array, start, keyLength);
    }
}
