package io.evenkeel.internal.codec;

/** The codec of the JDK's lists, for a reader that takes their elements without creating them. Immutable. */
public interface ListEncoding {

    /** Reads the start of an encoded list, and returns its size; -1 if the list wraps another. */
    int readSize(ByteReader in);

    /** Reads on in a list that is not empty, and returns the codec of the elements that follow. */
    Codec<Object> readElementCodec(ByteReader in);
}
