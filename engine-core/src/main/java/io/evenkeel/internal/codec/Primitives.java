package io.evenkeel.internal.codec;

/**
 * The encodings of primitive values: big-endian with the sign bit flipped, so that unsigned bytes compare as the
 * numbers do.
 *
 * <p>Floating-point numbers keep the sign of zero, since a value must not lose it; all NaNs have one encoding. So the
 * two zeros, which are equal as keys, have two encodings: codecs of floating-point numbers are ordered (as
 * {@link Double#compare} orders) but not canonical.
 */
public final class Primitives {

    private Primitives() {}

    /** Returns the width of a primitive type in bytes. */
    static int width(Class<?> type) {
        return switch (type.getName()) {
            case "boolean", "byte" -> 1;
            case "short", "char" -> Short.BYTES;
            case "int", "float" -> Integer.BYTES;
            case "long", "double" -> Long.BYTES;
            default -> throw new IllegalArgumentException(type + " is not primitive");
        };
    }

    public static void writeBoolean(boolean value, ByteWriter out) {
        out.writeByte(value ? 1 : 0);
    }

    public static boolean readBoolean(ByteReader in) {
        byte value = in.readByte();
        if ((value & ~1) != 0) {
            throw new MalformedEncodingException("neither true nor false: " + value);
        }
        return value == 1;
    }

    public static void writeByte(byte value, ByteWriter out) {
        out.writeByte(value ^ 0x80);
    }

    public static byte readByte(ByteReader in) {
        return (byte) (in.readByte() ^ 0x80);
    }

    public static void writeShort(short value, ByteWriter out) {
        out.writeByte((value >> 8) ^ 0x80);
        out.writeByte(value);
    }

    public static short readShort(ByteReader in) {
        int high = in.readByte() ^ 0x80;
        return (short) (high << 8 | (in.readByte() & 0xFF));
    }

    public static void writeChar(char value, ByteWriter out) {
        out.writeByte(value >> 8);
        out.writeByte(value);
    }

    public static char readChar(ByteReader in) {
        int high = in.readByte();
        return (char) (high << 8 | (in.readByte() & 0xFF));
    }

    public static void writeInt(int value, ByteWriter out) {
        out.writeInt(value ^ Integer.MIN_VALUE);
    }

    public static int readInt(ByteReader in) {
        return in.readInt() ^ Integer.MIN_VALUE;
    }

    public static void writeLong(long value, ByteWriter out) {
        out.writeLong(value ^ Long.MIN_VALUE);
    }

    public static long readLong(ByteReader in) {
        return in.readLong() ^ Long.MIN_VALUE;
    }

    public static void writeFloat(float value, ByteWriter out) {
        int bits = Float.floatToIntBits(value);
        out.writeInt(bits ^ (bits >> 31 | Integer.MIN_VALUE));
    }

    public static float readFloat(ByteReader in) {
        int bits = in.readInt();
        return Float.intBitsToFloat(bits ^ (~bits >> 31 | Integer.MIN_VALUE));
    }

    public static void writeDouble(double value, ByteWriter out) {
        long bits = Double.doubleToLongBits(value);
        out.writeLong(bits ^ (bits >> 63 | Long.MIN_VALUE));
    }

    public static double readDouble(ByteReader in) {
        long bits = in.readLong();
        return Double.longBitsToDouble(bits ^ (~bits >> 63 | Long.MIN_VALUE));
    }
}
