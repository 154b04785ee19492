package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the number of distinct values from the leading zeros of their hashes (Flajolet and others, 2007). With
 * 4096 one-byte registers the standard error is 1.04 / √4096, or 1.6 %. Small counts are derived from the number of
 * empty registers. The hash has 64 bits, so large counts need no correction. Stateless: the caller owns the sketch.
 *
 * <p>A sketch is sparse while few registers are set, as in HyperLogLog++. Both forms give the same estimate.
 *
 * <pre>
 * dense:   the 4096 registers
 * sparse:  a shorter array of ints: the number of entries | the entries, sorted | unused
 * entry:   register * 256 + its value
 * </pre>
 */
public final class HyperLogLog {

    private static final int BITS = 12;
    private static final int REGISTERS = 1 << BITS;
    private static final double ALPHA = 0.7213 / (1 + 1.079 / REGISTERS);

    private static final int MAX_SPARSE_BYTES = REGISTERS / 4;
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private HyperLogLog() {}

    public static byte[] empty() {
        return new byte[4 * Integer.BYTES];
    }

    /** Returns the sketch with one more value, which may be the given array. */
    public static byte[] add(byte[] sketch, @Nullable Object value) {
        long hash = mixed(StructuralHash.hash(value));
        int register = (int) (hash >>> (Long.SIZE - BITS));
        int zeros = Long.numberOfLeadingZeros(hash << BITS | 1L << (BITS - 1)) + 1;
        return raise(sketch, register, zeros);
    }

    private static byte[] raise(byte[] sketch, int register, int zeros) {
        if (sketch.length < REGISTERS) {
            return raiseSparse(sketch, register, zeros);
        } else if (sketch[register] < zeros) {
            sketch[register] = (byte) zeros;
        }
        return sketch;
    }

    private static byte[] raiseSparse(byte[] sketch, int register, int zeros) {
        int size = word(sketch, 0);
        int entry = register << Byte.SIZE | zeros;
        int index = search(sketch, register);
        if (index <= size && word(sketch, index) >>> Byte.SIZE == register) {
            INT.set(sketch, index * Integer.BYTES, Math.max(entry, word(sketch, index)));
            return sketch;
        }
        int used = (1 + size) * Integer.BYTES;
        if (used == MAX_SPARSE_BYTES) {
            return raise(merge(new byte[REGISTERS], sketch), register, zeros);
        }
        byte[] larger = used < sketch.length ? sketch : Arrays.copyOf(sketch, 2 * used);
        int offset = index * Integer.BYTES;
        System.arraycopy(larger, offset, larger, offset + Integer.BYTES, used - offset);
        INT.set(larger, offset, entry);
        INT.set(larger, 0, size + 1);
        return larger;
    }

    /** Returns the index of the first word of a sparse sketch that is no entry of an earlier register. */
    private static int search(byte[] sketch, int register) {
        int low = 1;
        for (int high = 1 + word(sketch, 0); low < high; ) {
            int middle = (low + high) >>> 1;
            if (word(sketch, middle) >>> Byte.SIZE < register) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static int word(byte[] sketch, int index) {
        return (int) INT.get(sketch, index * Integer.BYTES);
    }

    /** Keys of one reducer share high bits of their hash. */
    private static long mixed(long hash) {
        long mixed = (hash ^ hash >>> 33) * 0xFF51AFD7ED558CCDL;
        mixed = (mixed ^ mixed >>> 33) * 0xC4CEB9FE1A85EC53L;
        return mixed ^ mixed >>> 33;
    }

    /** Returns the sketch of the values of both, which may be the first array. */
    public static byte[] merge(byte[] sketch, byte[] more) {
        if (more.length < REGISTERS) {
            byte[] merged = sketch;
            for (int index = 1; index <= word(more, 0); index++) {
                merged = raise(merged, word(more, index) >>> Byte.SIZE, (byte) word(more, index));
            }
            return merged;
        } else if (sketch.length < REGISTERS) {
            return merge(more.clone(), sketch);
        }
        for (int i = 0; i < REGISTERS; i++) {
            sketch[i] = (byte) Math.max(sketch[i], more[i]);
        }
        return sketch;
    }

    public static long estimate(byte[] registers) {
        if (registers.length < REGISTERS) {
            return Math.round(byEmptyRegisters(REGISTERS - word(registers, 0)));
        }
        double sum = 0;
        int empty = 0;
        for (byte register : registers) {
            sum += 1.0 / (1L << register);
            empty += register == 0 ? 1 : 0;
        }
        double estimate = ALPHA * REGISTERS * REGISTERS / sum;
        if (estimate <= 2.5 * REGISTERS && empty > 0) {
            estimate = byEmptyRegisters(empty);
        }
        return Math.round(estimate);
    }

    private static double byEmptyRegisters(int empty) {
        return REGISTERS * Math.log((double) REGISTERS / empty);
    }
}
