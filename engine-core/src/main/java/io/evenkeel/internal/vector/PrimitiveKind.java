package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Primitives;
import io.evenkeel.internal.codec.RowType;

/** The primitive type of the words in a vector, and its encoding in a row. */
public enum PrimitiveKind {
    BOOLEAN(boolean.class, 1),
    BYTE(byte.class, 1),
    SHORT(short.class, 2),
    CHAR(char.class, 2),
    INT(int.class, 4),
    LONG(long.class, 8),
    FLOAT(float.class, 4),
    DOUBLE(double.class, 8);

    private final Class<?> type;
    private final int width;

    PrimitiveKind(Class<?> type, int width) {
        this.type = type;
        this.width = width;
    }

    /** Returns the kind of a primitive type. */
    public static PrimitiveKind of(Class<?> type) {
        for (PrimitiveKind kind : values()) {
            if (kind.type == type) {
                return kind;
            }
        }
        throw new IllegalArgumentException(type + " is not primitive");
    }

    /** Returns the kind of the words of a number, or of a logical type. */
    public static PrimitiveKind ofWords(RowType type) {
        return type.kind() == RowType.Kind.NUMBER ? of(type.type()) : LONG;
    }

    public int width() {
        return width;
    }

    public long read(ByteReader in) {
        return switch (this) {
            case BOOLEAN -> Primitives.readBoolean(in) ? 1 : 0;
            case BYTE -> Primitives.readByte(in);
            case SHORT -> Primitives.readShort(in);
            case CHAR -> Primitives.readChar(in);
            case INT -> Primitives.readInt(in);
            case LONG -> Primitives.readLong(in);
            case FLOAT -> Float.floatToRawIntBits(Primitives.readFloat(in));
            case DOUBLE -> Double.doubleToRawLongBits(Primitives.readDouble(in));
        };
    }

    public void write(long word, ByteWriter out) {
        switch (this) {
            case BOOLEAN -> Primitives.writeBoolean(word != 0, out);
            case BYTE -> Primitives.writeByte((byte) word, out);
            case SHORT -> Primitives.writeShort((short) word, out);
            case CHAR -> Primitives.writeChar((char) word, out);
            case INT -> Primitives.writeInt((int) word, out);
            case LONG -> Primitives.writeLong(word, out);
            case FLOAT -> Primitives.writeFloat(Float.intBitsToFloat((int) word), out);
            case DOUBLE -> Primitives.writeDouble(Double.longBitsToDouble(word), out);
        }
    }

    /** Returns a word whose unsigned order is the natural order of the boxed values. */
    public long ordered(long word) {
        long bits = switch (this) {
            case BOOLEAN, BYTE, SHORT, CHAR, INT, LONG -> word;
            case FLOAT -> Double.doubleToLongBits(Float.intBitsToFloat((int) word));
            case DOUBLE -> Double.doubleToLongBits(Double.longBitsToDouble(word));
        };
        boolean isTurned = bits < 0 && (this == FLOAT || this == DOUBLE);
        return isTurned ? ~bits : bits ^ Long.MIN_VALUE;
    }

    /** Returns the boxed value of a word. */
    public Object boxed(long word) {
        return switch (this) {
            case BOOLEAN -> word != 0;
            case BYTE -> (byte) word;
            case SHORT -> (short) word;
            case CHAR -> (char) word;
            case INT -> (int) word;
            case LONG -> word;
            case FLOAT -> Float.intBitsToFloat((int) word);
            case DOUBLE -> Double.longBitsToDouble(word);
        };
    }

    /** Returns the word of a boxed value. */
    public long word(Object value) {
        return switch (this) {
            case BOOLEAN -> (Boolean) value ? 1 : 0;
            case CHAR -> (Character) value;
            case BYTE, SHORT, INT, LONG -> ((Number) value).longValue();
            case FLOAT -> Float.floatToRawIntBits(((Number) value).floatValue());
            case DOUBLE -> Double.doubleToRawLongBits(((Number) value).doubleValue());
        };
    }

    /** Converts a range of words to doubles. */
    public void toDoubles(long[] words, int from, int count, double[] into) {
        if (this == DOUBLE) {
            for (int row = 0; row < count; row++) {
                into[row] = Double.longBitsToDouble(words[from + row]);
            }
        } else {
            for (int row = 0; row < count; row++) {
                into[row] = this == FLOAT ? Float.intBitsToFloat((int) words[from + row]) : (double) words[from + row];
            }
        }
    }
}
