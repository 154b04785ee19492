package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.ByteWriter;
import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Words;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The order of the keys of one type, in the form that is cheapest to compare.
 *
 * <p>Every key has a 64-bit prefix, and a smaller prefix (unsigned) means a smaller key. For numbers and dates the prefix is
 * <em>exact</em>: it is all that a sorter stores. Other keys with equal prefixes are compared by their encodings if their codec can do
 * that, and otherwise as objects, which are decoded once.
 *
 * <p>Immutable, if the comparator is.
 *
 * @param isExact whether keys with equal prefixes are equal
 * @param encoded null exactly if {@code objects} is not
 */
public record SortOrder(
        RowType keyType,
        boolean isExact,
        boolean isDescending,
        @Nullable Encoded encoded,
        @Nullable Comparator<Object> objects)
        implements OrderSource {

    /** An order of encoded keys. */
    interface Encoded {

        /** Returns the prefix of a key after its first {@code depth} characters or bytes, as {@link Codec#orderPrefix} does. */
        long prefix(byte[] bytes, int start, int end, int depth);

        /** Works like {@link Codec#orderWord}. */
        default long word(byte[] bytes, int start, int index) {
            return 0;
        }

        int compare(byte[] left, int leftStart, int leftEnd, byte[] right, int rightStart, int rightEnd);
    }

    /** Returns the natural order, in which null is the smallest key, or its reverse. */
    public static SortOrder natural(RowType keyType, boolean isDescending) {
        Codec<Object> codec = keyType.ownCodec();
        if (codec.ordered()) {
            boolean isExact = keyType.kind() == RowType.Kind.NUMBER || codec.isOneWord();
            return new SortOrder(keyType, isExact, isDescending, new ByCodec(codec), null);
        }
        Codec<Object> present = keyType.withoutNull().ownCodec();
        return present.ordered()
                ? new SortOrder(keyType, false, isDescending, new NullsFirst(present), null)
                : normalized(keyType, KeyOrder.natural(isDescending));
    }

    private static SortOrder normalized(RowType keyType, KeyOrder order) {
        return normalized(keyType, order, Map.of()).orElseGet(() -> of(keyType, order));
    }

    /**
     * Returns the order of keys that consist of fields, if they can be compared as bytes.
     *
     * @param comparables the columns that replace a {@code compareTo}, by the first column of its record or bean
     */
    public static Optional<SortOrder> normalized(
            RowType keyType, KeyOrder order, Map<Integer, List<SortColumn>> comparables) {
        return withNormalizer(keyType, KeyNormalizer.of(keyType, order, comparables));
    }

    /** Returns the order by some columns of the keys, if they can be compared as bytes. */
    public static Optional<SortOrder> normalized(RowType keyType, List<SortColumn> columns) {
        return withNormalizer(keyType, KeyNormalizer.of(columns));
    }

    private static Optional<SortOrder> withNormalizer(RowType keyType, @Nullable KeyNormalizer normalizer) {
        return Optional.ofNullable(normalizer)
                .map(found -> new SortOrder(keyType, false, false, new Normalized(found), null));
    }

    /** Returns the order of keys that consist of fields. */
    public static SortOrder byFields(RowType keyType, KeyOrder order) {
        return order.isNatural() ? natural(keyType, order.equals(KeyOrder.DESCENDING)) : normalized(keyType, order);
    }

    /** Returns the order of a comparator. */
    public static SortOrder of(RowType keyType, Comparator<Object> comparator) {
        return new SortOrder(keyType, false, false, null, comparator);
    }

    /** Returns an arbitrary but reproducible order: by the hash of the encoding, then by its bytes. */
    public static SortOrder byContent(RowType keyType) {
        return new SortOrder(keyType, false, false, new ByContent(), null);
    }

    @Override
    public SortOrder current() {
        return this;
    }

    @Override
    public void observe(Batch keys) {}

    /** Returns the type in which a sorter stores and returns keys. An exact prefix becomes the long that has the same rank. */
    RowType storedType() {
        return isExact ? RowType.LONG : keyType;
    }

    /** Returns the bits that turn an ascending prefix into that of this order. */
    long flippedBits() {
        return isDescending ? -1 : 0;
    }

    /** Stores the prefixes of a batch of keys from an offset on. The order must be exact. */
    void exactPrefixes(Batch keys, long[] into, int offset) {
        int count = keys.size();
        long flipped = flippedBits();
        if (keyType.kind() == RowType.Kind.NUMBER && keyType.type().isPrimitive()) {
            PrimitiveKind kind = PrimitiveKind.of(keyType.type());
            long[] words = keys.column(0).words(count);
            for (int row = 0; row < count; row++) {
                into[offset + row] = flipped ^ kind.ordered(words[row]);
            }
            return;
        }
        Codec<Object> codec = keyType.ownCodec();
        ByteWriter key = new ByteWriter(Long.BYTES);
        for (int row = 0; row < count; row++) {
            key.reset();
            keys.write(row, key);
            into[offset + row] = flipped ^ codec.orderPrefix(key.array(), 0);
        }
    }

    private record ByCodec(Codec<Object> codec) implements Encoded {

        @Override
        public long prefix(byte[] bytes, int start, int end, int depth) {
            return codec.orderPrefix(bytes, start, depth);
        }

        @Override
        public long word(byte[] bytes, int start, int index) {
            return codec.orderWord(bytes, start, index);
        }

        @Override
        public int compare(byte[] left, int leftStart, int leftEnd, byte[] right, int rightStart, int rightEnd) {
            return codec.compareEncoded(left, leftStart, right, rightStart);
        }
    }

    /** A nullable key is encoded as the byte 0, or as the byte 1 and the value. */
    private record NullsFirst(Codec<Object> present) implements Encoded {

        @Override
        public long prefix(byte[] bytes, int start, int end, int depth) {
            return bytes[start] == 0 ? 0 : present.orderPrefix(bytes, start + 1, depth);
        }

        @Override
        public long word(byte[] bytes, int start, int index) {
            return bytes[start] == 0 ? 0 : present.orderWord(bytes, start + 1, index);
        }

        @Override
        public int compare(byte[] left, int leftStart, int leftEnd, byte[] right, int rightStart, int rightEnd) {
            return left[leftStart] == 0 || right[rightStart] == 0
                    ? left[leftStart] - right[rightStart]
                    : present.compareEncoded(left, leftStart + 1, right, rightStart + 1);
        }
    }

    /** Compares the bytes that a normalizer writes, which {@link SortKeys} stores instead of the encodings. */
    record Normalized(KeyNormalizer normalizer) implements Encoded {

        @Override
        public long prefix(byte[] bytes, int start, int end, int depth) {
            int length = end - start - depth;
            if (length > 0 && start + depth <= bytes.length - Long.BYTES) {
                long word = Long.reverseBytes(Words.get(bytes, start + depth));
                return word & (-1L << (Byte.SIZE * Math.max(0, Long.BYTES - length)));
            }
            long prefix = 0;
            for (int i = start + depth; i < start + depth + Long.BYTES; i++) {
                prefix = prefix << Byte.SIZE | (i < end ? bytes[i] & 0xFF : 0);
            }
            return prefix;
        }

        @Override
        public int compare(byte[] left, int leftStart, int leftEnd, byte[] right, int rightStart, int rightEnd) {
            return Arrays.compareUnsigned(left, leftStart, leftEnd, right, rightStart, rightEnd);
        }
    }

    private record ByContent() implements Encoded {

        @Override
        public long prefix(byte[] bytes, int start, int end, int depth) {
            return depth == 0 ? StructuralHash.hashBytes(bytes, start, end - start) : 0;
        }

        @Override
        public int compare(byte[] left, int leftStart, int leftEnd, byte[] right, int rightStart, int rightEnd) {
            return Arrays.compareUnsigned(left, leftStart, leftEnd, right, rightStart, rightEnd);
        }
    }
}
