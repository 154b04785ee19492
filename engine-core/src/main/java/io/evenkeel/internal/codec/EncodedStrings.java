package io.evenkeel.internal.codec;

/** Direct access to the encoding of {@link StringCodec}, for code that holds strings as bytes. Stateless. */
public final class EncodedStrings {

    public static final int MAX_HEADER_BYTES = 5;

    private static final StringCodec CODEC = new StringCodec();

    private EncodedStrings() {}

    /** Returns whether a codec is that of strings. */
    public static boolean isOf(Codec<?> codec) {
        return codec instanceof StringCodec;
    }

    /** Writes the header of a string of one-byte characters, and returns the offset at which these follow. */
    public static int writeHeader(int length, byte[] target, int offset) {
        int at = offset;
        int rest = length << 1;
        for (; (rest & ~0x7F) != 0; rest >>>= 7) {
            target[at++] = (byte) (rest | 0x80);
        }
        target[at] = (byte) rest;
        return at + 1;
    }

    /** Decodes the string that fills a range of an array. */
    @SuppressWarnings("deprecation") // the bytes are the characters, and the JIT has an intrinsic for this constructor
    public static String read(byte[] bytes, int start, int end) {
        if ((bytes[start] & 0x81) == 0) {
            return new String(bytes, 0, start + 1, end - start - 1);
        }
        ByteReader in = new ByteReader();
        in.reset(bytes, start, end - start);
        return CODEC.read(in);
    }
}
