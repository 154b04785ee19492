package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit hash of the content of values, consistent with {@link StructuralEquality} and the same on every JVM.
 *
 * <p>A key is hashed once. Its reducer comes from the high bits ({@link #reducer}), its hash table slot from other bits
 * ({@link #slot}), so that the keys of one reducer still spread over its table. All bits are well mixed, but there is
 * no secret seed, so crafted keys can collide.
 *
 * <p>Each step of the hash, {@code (hash ^ word) * odd} and a shift, is a permutation of the hash for a given word and
 * of the word for a given hash: inputs that differ in one word never collide before the next word.
 */
public final class StructuralHash {

    private static final long MULTIPLIER = 0x9FB21C651E98DF25L;
    private static final long FINISHER = 0xBF58476D1CE4E5B9L;
    private static final long START = 0x243F6A8885A308D3L;
    private static final long NULL = mix(START ^ 1);
    private static final long INTEGER = 0x13198A2E03707344L;
    private static final long LONG = 0xA4093822299F31D0L;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private StructuralHash() {}

    /**
     * Returns the hash of a value. Distinct {@link Integer} values never collide, nor do distinct {@link Long} values.
     *
     * @throws EngineException with {@link ErrorCode#KEY_WITHOUT_EQUALITY} if the value, or one within it, is of a class
     *     that can't be a key
     */
    public static long hash(@Nullable Object value) {
        if (value == null) {
            return NULL;
        }
        if (value instanceof String text) {
            return hashString(text);
        }
        if (value instanceof Long number) {
            return ofLong(number);
        }
        if (value instanceof Integer number) {
            return ofInteger(number);
        }
        if (value instanceof UUID id) {
            return finish(step(step(START, id.getMostSignificantBits()), id.getLeastSignificantBits()));
        }
        return KeyShape.of(value.getClass()).hash(value);
    }

    /** Returns the initial hash of a record with compiler-generated equality. */
    public static long ofRecord(Class<?> type) {
        return hashString(StoredNames.of(type));
    }

    /** Returns the hash of a Long. */
    public static long ofLong(long number) {
        return mix(number ^ LONG);
    }

    /** Returns the hash of an Integer. */
    public static long ofInteger(long number) {
        return mix(number ^ INTEGER);
    }

    /** Returns the hash of a range of a byte array, processing eight bytes at a time. */
    public static long hashBytes(byte[] bytes, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, bytes.length);
        long hash = START ^ length;
        int end = offset + length;
        int position = offset;
        for (; end - position >= Long.BYTES; position += Long.BYTES) {
            hash = step(hash, (long) LONGS.get(bytes, position));
        }
        if (position < end) {
            hash = step(hash, tail(bytes, offset, position, end));
        }
        return finish(hash);
    }

    /** Returns the last one to seven bytes as a number, together with the bytes before them if there are any. */
    private static long tail(byte[] bytes, int offset, int position, int end) {
        if (end - offset >= Long.BYTES) {
            return (long) LONGS.get(bytes, end - Long.BYTES);
        }
        if (end - position >= Integer.BYTES) {
            long high = (int) INTS.get(bytes, position);
            return high << 32 | ((int) INTS.get(bytes, end - Integer.BYTES) & 0xFFFFFFFFL);
        }
        long word = 0;
        for (int i = position; i < end; i++) {
            word = word << 8 | (bytes[i] & 0xFF);
        }
        return word;
    }

    static long hashString(String text) {
        int length = text.length();
        long hash = START ^ length;
        int position = 0;
        for (; length - position >= 4; position += 4) {
            long high = (long) text.charAt(position) << 48 | (long) text.charAt(position + 1) << 32;
            hash = step(hash, high | (long) text.charAt(position + 2) << 16 | text.charAt(position + 3));
        }
        if (position < length) {
            long word = 0;
            for (; position < length; position++) {
                word = word << 16 | text.charAt(position);
            }
            hash = step(hash, word);
        }
        return finish(hash);
    }

    /** Returns the hash of a string with one byte per char. */
    static long hashNarrowString(byte[] chars, int offset, int length) {
        long hash = START ^ length;
        int end = offset + length;
        int position = offset;
        for (; end - position >= Long.BYTES; position += Long.BYTES) {
            long word = (long) LONGS.get(chars, position);
            hash = step(step(hash, charsOf((int) (word >>> Integer.SIZE))), charsOf((int) word));
        }
        if (end - position >= Integer.BYTES) {
            hash = step(hash, charsOf((int) INTS.get(chars, position)));
            position += Integer.BYTES;
        }
        if (position == end) {
            return finish(hash);
        }
        int last = 0;
        if (length >= Integer.BYTES) {
            int hashed = Integer.BYTES - (end - position);
            last = (int) INTS.get(chars, end - Integer.BYTES) & (-1 >>> (Byte.SIZE * hashed));
        } else {
            for (int i = position; i < end; i++) {
                last = last << 8 | (chars[i] & 0xFF);
            }
        }
        return finish(step(hash, charsOf(last)));
    }

    /** Returns the hash of the string that {@link Utf8Strings} has encoded in a range, without creating it. */
    static long hashUtf8(byte[] bytes, int start, int end) {
        long hash = START ^ Utf8Chars.count(bytes, start, end);
        long pending = 0; // the chars that do not fill a step yet
        int bits = 0;
        int lowSurrogate = 0;
        for (int at = start; at < end || lowSurrogate != 0; ) {
            int four = lowSurrogate == 0 && end - at >= Integer.BYTES ? (int) INTS.get(bytes, at) : -1;
            if ((four & 0x80808080) == 0) {
                long chars = charsOf(four);
                hash = step(hash, pending << -bits | chars >>> bits);
                pending = chars & ~(-1L << bits);
                at += Integer.BYTES;
                continue;
            }
            int next = lowSurrogate;
            lowSurrogate = 0;
            if (next == 0) {
                next = Utf8Chars.codePointAt(bytes, at);
                at += Utf8Chars.lengthAt(bytes[at]);
                if (!Character.isBmpCodePoint(next)) {
                    lowSurrogate = Character.lowSurrogate(next);
                    next = Character.highSurrogate(next);
                }
            }
            pending = pending << Character.SIZE | next;
            bits += Character.SIZE;
            if (bits == Long.SIZE) {
                hash = step(hash, pending);
                pending = 0;
                bits = 0;
            }
        }
        return finish(bits == 0 ? hash : step(hash, pending));
    }

    /** Returns four bytes as four chars. */
    private static long charsOf(int bytes) {
        long chars = bytes & 0xFFFFFFFFL;
        chars = (chars | chars << 16) & 0x0000FFFF0000FFFFL;
        return (chars | chars << 8) & 0x00FF00FF00FF00FFL;
    }

    /** Returns the reducer of a key with this hash, from 0 to {@code reducers - 1}. */
    public static int reducer(long hash, int reducers) {
        long high = Math.multiplyHigh(hash, reducers);
        return (int) (high + (reducers & (hash >> (Long.SIZE - 1))));
    }

    /**
     * Returns the first slot to probe for a hash.
     *
     * @param mask the table size, a power of two, minus 1
     */
    public static int slot(long hash, int mask) {
        return (int) ((hash * MULTIPLIER) >>> 32) & mask;
    }

    /** Returns the bits of a number, normalized so that equal keys have equal bits: one zero and one NaN. */
    public static long bits(double value) {
        return value == 0 ? 0L : Double.doubleToLongBits(value);
    }

    static long bits(boolean value) {
        return value ? 1 : 0;
    }

    /** Returns the hash with one more record component mixed in. */
    public static long step(long hash, long word) {
        long next = (hash ^ word) * MULTIPLIER;
        return next ^ (next >>> 32);
    }

    /** Returns the final hash of a record after all components were mixed in. */
    public static long finish(long hash) {
        long next = (hash ^ (hash >>> 29)) * FINISHER;
        return next ^ (next >>> 32);
    }

    /** Returns the hash of one word, or the final hash of a list after all elements were mixed in. */
    public static long mix(long word) {
        return finish(step(START, word));
    }
}
