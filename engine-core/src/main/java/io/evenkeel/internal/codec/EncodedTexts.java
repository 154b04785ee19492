package io.evenkeel.internal.codec;

/** Texts whose characters are a byte each, as {@link StringCodec} writes them, for who has them as bytes. Stateless. */
public final class EncodedTexts {

    private EncodedTexts() {}

    /** Whether a part is nothing but such texts, and others. */
    public static boolean isOf(RowType part) {
        return (Codec<?>) part.codec() instanceof StringCodec;
    }

    /** Writes the text that these bytes are the characters of. */
    public static void write(byte[] characters, int start, int length, ByteWriter out) {
        out.writeVarLong((long) length << 1);
        out.writeBytes(characters, start, length);
    }

    /** Reads up to the characters of a text; gives how many they are, below 0 if they are not a byte each. */
    public static int readLength(ByteReader in) {
        long header = in.readVarLong();
        return (header & 1) == 0 ? Math.toIntExact(header >>> 1) : -1;
    }
}
