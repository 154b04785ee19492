package io.evenkeel.internal.codec;

import org.jspecify.annotations.Nullable;

/**
 * Writes values of one kind as bytes and reads them back.
 *
 * <p>Encodings are self-delimiting: {@link #read} and {@link #skip} consume exactly what {@link #write} produced, so
 * values are concatenated without length prefixes. Contract, checked by {@code CodecContract} for every codec: a round
 * trip returns an equal value; a canonical codec writes equal values as equal bytes and unequal ones as unequal bytes;
 * an ordered codec compares encodings as the values compare.
 *
 * <p>Codecs are immutable and thread-safe unless documented as confined.
 */
public interface Codec<T> {

    /**
     * Returns the id of this codec in encodings, from 1 to 62, or 0 if its descriptor is written instead. The id is
     * stored in files, so it must never change or be reused for another codec.
     */
    default int number() {
        return 0;
    }

    /**
     * Returns the string from which {@link CodecRegistry#fromDescriptor} rebuilds this codec. Codecs that can read each
     * other's output have equal descriptors.
     */
    String descriptor();

    /** Returns whether {@link #write} accepts this value; null is treated like any other value. */
    boolean accepts(@Nullable Object value);

    void write(T value, ByteWriter out);

    T read(ByteReader in);

    /** Skips one value without decoding it. */
    default void skip(ByteReader in) {
        read(in);
    }

    /**
     * Returns whether equal values (by {@link StructuralEquality}) have equal bytes, and unequal ones unequal bytes.
     */
    boolean canonical();

    /**
     * Returns whether the codec is canonical and has a fixed width of at most eight bytes. Values are then equal if
     * their encodings have the same {@link
     * StructuralHash#hashBytes}.
     */
    default boolean isOneWord() {
        return false;
    }

    /**
     * Returns the {@link StructuralHash} of a value that was written at the given offset. Some codecs compute it faster
     * from the bytes.
     *
     * @throws io.evenkeel.error.EngineException if values of its class can't be keys
     */
    default long hash(@Nullable T value, byte[] encoded, int offset) {
        return StructuralHash.hash(value);
    }

    /** Returns the hash of the reader's next value, for callers that have only the encoding. */
    default long hash(ByteReader in) {
        return StructuralHash.hash(read(in));
    }

    /**
     * Returns whether {@link #compareEncoded} may be called: the values have a natural order that can be derived from
     * their bytes.
     */
    default boolean ordered() {
        return false;
    }

    /**
     * Compares two encodings that start at the given offsets, as the natural order of the values does.
     *
     * @throws UnsupportedOperationException if the codec is not {@link #ordered}
     */
    default int compareEncoded(byte[] left, int leftOffset, byte[] right, int rightOffset) {
        throw new UnsupportedOperationException(descriptor() + " is not ordered");
    }

    /**
     * Returns the sort prefix of the encoding at the given offset: if two prefixes differ, the smaller one (unsigned)
     * belongs to the smaller value. Zero if no prefix is available.
     */
    default long orderPrefix(byte[] encoded, int offset) {
        return 0;
    }

    /**
     * Returns the prefix of a value without its first {@code skipped} characters or bytes, to order values that agree in those. A
     * codec that implements this has one character in each byte of a prefix, pads with 0, and uses 255 for all characters from 255 on.
     */
    default long orderPrefix(byte[] encoded, int offset, int skipped) {
        return skipped == 0 ? orderPrefix(encoded, offset) : 0;
    }

    /**
     * Returns one of the words of an encoded value, which unlike prefixes lose nothing: the first unequal words decide the order, as
     * unsigned numbers. Returns 0 beyond the value's end, and if the codec has no such words.
     */
    default long orderWord(byte[] encoded, int offset, int index) {
        return 0;
    }
}
