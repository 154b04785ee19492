package io.evenkeel.internal.vector;

import io.evenkeel.internal.codec.ByteReader;
import io.evenkeel.internal.codec.EncodedTexts;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Texts that lie one behind the other, and are made when they are asked for: millions of objects that live long would have to be
 * looked at by each collection of the heap. Filled by one thread; then any may read it.
 */
public final class PackedTexts {

    private static final int NARROW = 0xFF;

    /** It grows no further: so long texts gain nothing by being copied here. */
    private static final int MOST_GROWN = 1 << 22;

    /** Where each text ends; the complement of that where it is null. */
    private int[] ends;

    private int size;

    /** One byte a character, until one needs two: from then on all are in the other array. */
    private byte[] narrow;

    private char @Nullable [] wide;

    /** With room for so many texts and characters. */
    public PackedTexts(int texts, int characters) {
        this.ends = new int[texts];
        this.narrow = new byte[characters];
    }

    /** Packs the first texts of an array; null if they are too long together. */
    public static @Nullable PackedTexts of(@Nullable String[] texts, int count) {
        long length = 0;
        for (int i = 0; i < count; i++) {
            String text = texts[i];
            length += text == null ? 0 : text.length();
        }
        if (length > Integer.MAX_VALUE / Character.BYTES) {
            return null;
        }
        PackedTexts packed = new PackedTexts(count, (int) length);
        for (int i = 0; i < count; i++) {
            packed.add(texts[i]);
        }
        return packed;
    }

    /** Packs the encoded texts that have some numbers; null if one has wide characters, or they are too long together. */
    public static @Nullable PackedTexts of(ValuePool pool, long[] numbers, int count) {
        PackedTexts packed = new PackedTexts(count, 0);
        ByteReader in = new ByteReader();
        for (int row = 0; row < count; row++) {
            pool.open((int) numbers[row], in);
            int length = numbers[row] == 0 ? 0 : EncodedTexts.readLength(in);
            if (length < 0 || !packed.addNarrow(in.array(), in.position(), length, numbers[row] == 0)) {
                return null;
            }
        }
        return packed;
    }

    /** The texts at some places, none where a place is below 0; null if they have wide characters, or are too long together. */
    @Nullable
    public PackedTexts at(int[] places, int count) {
        PackedTexts packed = new PackedTexts(count, 0);
        for (int i = 0; i < count; i++) {
            int end = places[i] < 0 ? -1 : ends[places[i]];
            int start = end < 0 ? 0 : start(places[i]);
            if (wide != null || !packed.addNarrow(narrow, start, Math.max(0, end - start), end < 0)) {
                return null;
            }
        }
        return packed;
    }

    private boolean addNarrow(byte[] characters, int from, int length, boolean isNull) {
        if (!makeRoom(1, length)) {
            return false;
        }
        int start = start(size);
        System.arraycopy(characters, from, narrow, start, length);
        ends[size++] = isNull ? ~start : start + length;
        return true;
    }

    /** Encodes the texts at some places, and tells their numbers, 0 for null; false as for {@link #at}. */
    public boolean encode(int[] places, int count, ValuePool pool, long[] numbers) {
        long length = 0;
        for (int i = 0; i < count; i++) {
            int end = ends[places[i]];
            int start = start(places[i]);
            length += Math.max(0, end - start);
            if (wide != null || length > Batch.MOST_BYTES) {
                return false;
            }
            numbers[i] = end < 0 ? 0 : pool.addText(narrow, start, end - start);
        }
        return true;
    }

    /** Adds a text; false if there is no room for it. */
    @SuppressWarnings("deprecation") // it copies the low bytes of characters, which is all there is of these
    public boolean add(@Nullable String text) {
        if (!makeRoom(1, text == null ? 0 : text.length())) {
            return false;
        }
        int start = start(size);
        if (text == null) {
            ends[size++] = ~start;
            return true;
        }
        if (wide == null && isWide(text)) {
            wide = new String(narrow, StandardCharsets.ISO_8859_1).toCharArray();
            narrow = new byte[0];
        }
        if (wide == null) {
            text.getBytes(0, text.length(), narrow, start);
        } else {
            text.getChars(0, text.length(), wide, start);
        }
        ends[size++] = start + text.length();
        return true;
    }

    private static boolean isWide(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > NARROW) {
                return true;
            }
        }
        return false;
    }

    /** Adds slices as long as they are ASCII and can be copied as they are; gives the first row that was not added. */
    int addAscii(byte[] bytes, int[] starts, int[] lengths, int from, int to) {
        wide = size == 0 ? null : wide;
        if (wide != null
                || !makeRoom(
                        to - from,
                        from == 0
                                ? Arrays.stream(lengths, 0, to)
                                                .mapToLong(length -> Math.max(0, length))
                                                .sum()
                                        + Long.BYTES
                                : 0)) {
            return from;
        }

        int end = start(size);
        for (int row = from; row < to; row++) {
            int length = lengths[row];
            if (length < 0 || length > narrow.length - end - Long.BYTES || !copy(bytes, starts[row], length, end)) {
                return row;
            }
            end += length;
            ends[size++] = end;
        }
        return to;
    }

    /** Copies whole words; whether the bytes that count were ASCII. */
    private boolean copy(byte[] bytes, int start, int length, int to) {
        long all = 0;
        for (int done = 0; ; done += Long.BYTES) {
            long word = Words.get(bytes, start + done);
            Words.set(narrow, to + done, word);
            if (length - done < Long.BYTES) {
                return ((all | (word & ~(-1L << (Byte.SIZE * (length - done))))) & Words.HIGH_BITS) == 0;
            }
            all |= word;
        }
    }

    private boolean makeRoom(int texts, long characters) {
        if (texts > ends.length - size) {
            ends = Arrays.copyOf(ends, 2 * (size + texts));
        }
        long needed = start(size) + characters;
        if (needed > (wide == null ? narrow.length : wide.length)) {
            if (needed > MOST_GROWN) {
                return false;
            }
            resize((int) (2 * needed));
        }
        return true;
    }

    private void resize(int characters) {
        if (wide == null) {
            narrow = Arrays.copyOf(narrow, characters);
        } else {
            wide = Arrays.copyOf(wide, characters);
        }
    }

    /** Leaves off the last texts, which can be read until others are added. */
    void truncate(int texts) {
        size = Math.min(size, texts);
    }

    /** Leaves the room for more characters. */
    public void trim() {
        resize(start(size));
    }

    private int start(int at) {
        int before = at == 0 ? 0 : ends[at - 1];
        return before < 0 ? ~before : before;
    }

    @Nullable
    @SuppressWarnings("deprecation") // bytes are the low halves of characters here, and compilers build this one in
    public String get(int at) {
        int end = ends[at];
        if (end < 0) {
            return null;
        }
        int start = start(at);
        return wide == null ? new String(narrow, 0, start, end - start) : String.valueOf(wide, start, end - start);
    }

    /** What they take. */
    public long bytes() {
        return (long) Integer.BYTES * ends.length
                + narrow.length
                + (wide == null ? 0 : (long) Character.BYTES * wide.length);
    }
}
