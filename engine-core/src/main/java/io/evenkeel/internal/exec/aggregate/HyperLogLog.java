package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralHash;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the number of distinct values from the leading zeros of their hashes (Flajolet and others, 2007). With
 * 4096 one-byte registers the standard error is 1.04 / √4096, or 1.6 %. Small counts are derived from the number of
 * empty registers. The hash has 64 bits, so large counts need no correction. Stateless: the caller owns the registers.
 */
public final class HyperLogLog {

    private static final int BITS = 12;
    private static final int REGISTERS = 1 << BITS;
    private static final double ALPHA = 0.7213 / (1 + 1.079 / REGISTERS);

    private HyperLogLog() {}

    public static byte[] empty() {
        return new byte[REGISTERS];
    }

    public static byte[] add(byte[] registers, @Nullable Object value) {
        long hash = mixed(StructuralHash.hash(value));
        int register = (int) (hash >>> (Long.SIZE - BITS));
        int zeros = Long.numberOfLeadingZeros(hash << BITS | 1L << (BITS - 1)) + 1;
        if (registers[register] < zeros) {
            registers[register] = (byte) zeros;
        }
        return registers;
    }

    /** Keys of one reducer share high bits of their hash. */
    private static long mixed(long hash) {
        long mixed = (hash ^ hash >>> 33) * 0xFF51AFD7ED558CCDL;
        mixed = (mixed ^ mixed >>> 33) * 0xC4CEB9FE1A85EC53L;
        return mixed ^ mixed >>> 33;
    }

    public static byte[] merge(byte[] registers, byte[] more) {
        for (int i = 0; i < REGISTERS; i++) {
            registers[i] = (byte) Math.max(registers[i], more[i]);
        }
        return registers;
    }

    public static long estimate(byte[] registers) {
        double sum = 0;
        int empty = 0;
        for (byte register : registers) {
            sum += 1.0 / (1L << register);
            empty += register == 0 ? 1 : 0;
        }
        double estimate = ALPHA * REGISTERS * REGISTERS / sum;
        if (estimate <= 2.5 * REGISTERS && empty > 0) {
            estimate = REGISTERS * Math.log((double) REGISTERS / empty);
        }
        return Math.round(estimate);
    }
}
