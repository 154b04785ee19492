package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.EncodedTexts;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encoded values, one behind the other, each with a number. The number 0 stands for no value. It only grows, so numbers stay
 * good for whoever has them. Confined to the task's thread.
 */
public final class ValuePool {
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final ByteWriter bytes;

    /** Where each value begins, and where the last one ends. */
    private int[] starts;

    private int size = 1;
    private int longest;

    /** The structural hashes of the first so many values. */
    private long[] hashes = {0};

    private int hashed = 1;

    public ValuePool() {
        this(2, 0);
    }

    ValuePool(int values, int length) {
        this.bytes = new ByteWriter(length);
        this.starts = new int[values + 2];
    }

    /** Encodes a value; gives its number. */
    public int add(Codec<Object> codec, Object value) {
        codec.write(value, bytes);
        return ended(bytes.position());
    }

    /** Adds the text that these bytes are the characters of; gives its number. */
    public int addText(byte[] characters, int start, int length) {
        EncodedTexts.write(characters, start, length, bytes);
        return ended(bytes.position());
    }

    public int add(byte[] source, int offset, int length) {
        bytes.writeBytes(source, offset, length);
        return ended(bytes.position());
    }

    public int add(ValuePool other, int number) {
        return add(other.array(), other.start(number), other.length(number));
    }

    /** Adds values of these lengths that a reader has one behind the other. */
    public void addAll(ByteReader in, int length, Vector lengths, int count) {
        bytes.writeBytes(in.array(), in.skip(length), length);
        for (int i = 0; i < count; i++) {
            ended(starts[size] + (int) lengths.get(i));
        }
    }

    private int ended(int end) {
        if (size + 1 == starts.length) {
            starts = Arrays.copyOf(starts, 2 * starts.length);
        }
        longest = Math.max(longest, end - starts[size]);
        starts[size + 1] = end;
        return size++;
    }

    /** How many numbers there are, with 0. */
    public int size() {
        return size;
    }

    public byte[] array() {
        return bytes.array();
    }

    public int start(int number) {
        return starts[number];
    }

    public int length(int number) {
        return starts[number + 1] - starts[number];
    }

    public int longest() {
        return longest;
    }

    public boolean isEqual(int number, ValuePool other, int otherNumber) {
        int length = length(number);
        if (length >= Long.BYTES && length <= 2 * Long.BYTES && length == other.length(otherNumber)) {
            return word(starts[number]) == other.word(other.starts[otherNumber])
                    && word(starts[number + 1] - Long.BYTES) == other.word(other.starts[otherNumber + 1] - Long.BYTES);
        }
        return Arrays.equals(
                array(),
                starts[number],
                starts[number + 1],
                other.array(),
                other.starts[otherNumber],
                other.starts[otherNumber + 1]);
    }

    private long word(int at) {
        return (long) WORD.get(array(), at);
    }

    /** Copies a value; gives where it ends there. A short one is two words, which needs no call. */
    public int copy(int number, byte[] into, int at) {
        int length = length(number);
        if (length >= Long.BYTES && length <= 2 * Long.BYTES) {
            WORD.set(into, at, word(starts[number]));
            WORD.set(into, at + length - Long.BYTES, word(starts[number + 1] - Long.BYTES));
        } else {
            System.arraycopy(array(), starts[number], into, at, length);
        }
        return at + length;
    }

    /** Reads a value for the processor's sake, as {@link HashSlots#fetch} does. */
    public int fetch(int number) {
        return array()[Math.max(0, starts[number + 1] - 1)];
    }

    /** Decodes a value, by way of a reader. */
    public @Nullable Object value(int number, Codec<Object> codec, ByteReader in) {
        open(number, in);
        return number == 0 ? null : codec.read(in);
    }

    /** Puts a reader before a value. */
    public void open(int number, ByteReader in) {
        in.reset(array(), start(number), length(number));
    }

    /** The structural hashes of the values by their numbers; each is computed once. */
    public long[] hashes(Codec<Object> codec) {
        if (hashes.length < size) {
            hashes = Arrays.copyOf(hashes, starts.length);
        }
        for (ByteReader in = new ByteReader(); hashed < size; hashed++) {
            in.reset(array(), start(hashed), length(hashed));
            hashes[hashed] = codec.hash(in);
        }
        return hashes;
    }

    /** What it takes, with the hashes that it may get. */
    public long bytes() {
        return array().length + (long) (Integer.BYTES + Long.BYTES) * starts.length;
    }
}
