package io.evenkeel.internal.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Longs as the codec of {@link Long} writes them, without boxing them. Stateless. */
public final class EncodedLongs {

    /** The descriptor of the codec of {@link Long}. */
    public static final String DESCRIPTOR = "long";

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private EncodedLongs() {}

    public static void write(long value, ByteWriter out) {
        Primitives.writeLong(value, out);
    }

    public static long read(ByteReader in) {
        return Primitives.readLong(in);
    }

    /** Reads longs that lie so many bytes apart. */
    public static void readAll(byte[] bytes, int first, int apart, long[] into, int count) {
        for (int i = 0; i < count; i++) {
            into[i] = (long) LONG.get(bytes, first + i * apart) ^ Long.MIN_VALUE;
        }
    }
}
