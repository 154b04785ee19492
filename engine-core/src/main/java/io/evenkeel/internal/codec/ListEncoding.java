package io.evenkeel.internal.codec;

import java.util.List;

/** The codec of the JDK's lists, for code that reads or writes their elements without creating them. Immutable. */
public interface ListEncoding {

    /** Reads the start of an encoded list, and returns its size; -1 if the list wraps another. */
    int readSize(ByteReader in);

    /** Reads on in a list that is not empty, and returns the codec of the elements that follow. */
    Codec<Object> readElementCodec(ByteReader in);

    /** Returns the header for lists of the same kind as an example, whose elements have the codec of its first one. */
    Header headerOf(List<?> example);

    /** Writes what precedes the elements of a list that is not empty. */
    interface Header {
        Codec<Object> elementCodec();

        void write(int size, ByteWriter out);
    }
}
