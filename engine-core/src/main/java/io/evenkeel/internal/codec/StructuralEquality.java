package io.evenkeel.internal.codec;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Defines when two values are the same key.
 *
 * <ul>
 *   <li>{@code -0.0} and {@code 0.0} are equal, as are any two NaNs, also within other values; null equals only null.
 *   <li>Numbers of different classes differ: 5 as an Integer and 5 as a Long are two keys.
 *   <li>Arrays of the same class are compared by their elements; records with compiler-generated {@code equals} and
 *       {@code hashCode} by their components; lists by their elements in order; sets and maps by their elements in any
 *       order, regardless of the list, set or map class. Map entries and Optional are compared by their content.
 *   <li>Everything else is compared by its own {@code equals}, and needs its own {@code hashCode}.
 * </ul>
 */
public final class StructuralEquality {

    private StructuralEquality() {}

    /**
     * Returns whether two values are the same key.
     *
     * @throws EngineException with {@link ErrorCode#KEY_WITHOUT_EQUALITY}, as {@link #check}
     */
    @SuppressWarnings("ReferenceEquality") // a shortcut for the same object
    public static boolean equals(@Nullable Object left, @Nullable Object right) {
        if (left == right) {
            return true;
        }
        if (left == null || right == null) {
            return false;
        }
        if (left instanceof String || left instanceof Long || left instanceof Integer) {
            return left.equals(right);
        }
        return KeyShape.of(left.getClass()).equal(left, right);
    }

    /**
     * Rejects a value that can't be a key: its class has only the identity equality of {@link Object}, or it contains
     * an object of such a class, as far as that can be detected.
     *
     * @throws EngineException with {@link ErrorCode#KEY_WITHOUT_EQUALITY}, naming the class
     */
    public static void check(@Nullable Object key) {
        if (key != null) {
            KeyShape.of(key.getClass()).check(key);
        }
    }

    /** Does {@link #checkCopy} if the key has transient fields. One such key says nothing about the next one. */
    public static void checkTransientFields(@Nullable Object key, Codec<Object> codec) {
        if (TransientFields.mayBeIn(key)) {
            checkCopy(key, codec);
        }
    }

    /**
     * Rejects a key whose hash or equality changes in a round trip through a codec, because rows with equal keys would
     * not match in another task.
     *
     * @throws EngineException with {@link ErrorCode#KEY_WITHOUT_EQUALITY}, naming the class
     */
    public static void checkCopy(@Nullable Object key, Codec<Object> codec) {
        if (key == null || codec.canonical()) {
            return;
        }
        ByteWriter written = new ByteWriter(64);
        codec.write(key, written);
        Object copy = codec.read(new ByteReader(written.array()));
        boolean hasOtherHash = StructuralHash.hash(copy) != StructuralHash.hash(key);
        KeyShape shape = KeyShape.of(key.getClass());
        if (hasOtherHash || (shape.equal(key, key) && !shape.equal(key, copy))) {
            throw changedByCopy(key, hasOtherHash);
        }
    }

    /** Rejects a copy with transient fields whose {@link StructuralHash}, as an int, is not that of its original. */
    public static void checkHashOfCopy(@Nullable Object copy, int original) {
        if (copy != null && TransientFields.mayBeIn(copy) && Long.hashCode(StructuralHash.hash(copy)) != original) {
            throw changedByCopy(copy, true);
        }
    }

    private static EngineException changedByCopy(Object key, boolean hasOtherHash) {
        return new EngineException(
                ErrorCode.KEY_WITHOUT_EQUALITY,
                key.getClass().getName() + " can't be a key: a copy of " + key
                        + (hasOtherHash ? " has another hashCode" : " is not equal to it")
                        + ", so equal keys would not match; equals and hashCode must depend only"
                        + " on the key's contents, and not on transient fields");
    }
}
