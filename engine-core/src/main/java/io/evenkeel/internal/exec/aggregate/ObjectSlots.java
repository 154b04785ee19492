package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.Primitives;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An array of objects that unboxes them if they are many, have one class and consist only of numbers and times. They are then
 * stored as words and created on demand, which saves a cache miss per access and the garbage collector's copying.
 * Confined to the task's thread.
 */
final class ObjectSlots {
    /** Fewer objects than this fit the CPU cache, and stay boxed. */
    static final int FEW = 1 << 13;

    /** The size of a boxed number, a date or a timestamp. */
    private static final int SMALL_OBJECT_BYTES = 32;

    private final PartsRead parts;
    private @Nullable Object[] objects = {};

    /** The class of the last boxed object, and whether one of them had a size that does not follow from its class. */
    private @Nullable Class<?> lastClass;

    private boolean hasVariableSizes;

    /** The class of all objects if they are unboxed; otherwise null. */
    private @Nullable Class<?> type;

    private @Nullable WordCode code;
    private long[] words = {};
    private int width;
    private int length;
    private boolean hadNull;
    private boolean isWordsTried;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private long touched;

    ObjectSlots() {
        this(PartsRead.ALL);
    }

    /** @param parts what is read of the objects; the other components of a record may be lost */
    ObjectSlots(PartsRead parts) {
        this.parts = parts;
    }

    /** Returns the object in a slot, or an equal one. */
    @Nullable
    Object get(int at) {
        return code == null ? objects[at] : code.make(words, at * width);
    }

    void set(int at, @Nullable Object value) {
        if (code != null && value != null && value.getClass() == type && code.fits(value)) {
            code.store(value, words, at * width);
            return;
        } else if (code != null) {
            toObjects();
        }
        hadNull |= value == null;
        if (!hasVariableSizes && value != null && value.getClass() != lastClass) {
            lastClass = value.getClass();
            hasVariableSizes = !isSmall(value);
        }
        objects[at] = value;
    }

    private static boolean isSmall(Object value) {
        return Primitives.unbox(value.getClass()).isPrimitive()
                || LogicalType.ofValue(value)
                        .filter(logical -> !logical.hasOverflow())
                        .isPresent();
    }

    /** Copies one slot to another. */
    void copy(int from, int to) {
        if (code == null) {
            objects[to] = objects[from];
        }
        for (int i = 0; code != null && i < width; i++) {
            words[to * width + i] = words[from * width + i];
        }
    }

    /** Returns the class of all objects if they are unboxed; otherwise null. */
    @Nullable
    Class<?> type() {
        return type;
    }

    /** Returns the words of all slots, valid until the slots grow or become boxed. */
    long[] words() {
        return words;
    }

    /** Unboxes the objects if possible, however few they are. Only the first call tries, and needs a filled slot. */
    void preferWords() {
        if (!isWordsTried
                && type == null
                && !hadNull
                && (lastClass == null || !WordCode.hasObjectComponents(lastClass))) {
            toWords();
        }
        isWordsTried = true;
    }

    /** Returns whether it holds objects that {@link #knownBytes} does not include. */
    boolean hasObjects() {
        return type == null && hasVariableSizes;
    }

    /** Returns the memory of the objects if they are unboxed, or are all numbers, dates or timestamps. */
    long knownBytes() {
        return type == null && !hasVariableSizes
                ? (long) SMALL_OBJECT_BYTES * length
                : (long) Long.BYTES * words.length;
    }

    /** Grows to this many slots. */
    void resize(int slots) {
        if (type == null && slots > FEW && length > 0 && !hadNull) {
            toWords();
        }
        length = slots;
        if (type == null) {
            objects = Arrays.copyOf(objects, slots);
        } else {
            words = Arrays.copyOf(words, Math.multiplyExact(slots, width));
        }
    }

    private void toWords() {
        @Nullable Object[] all = objects;
        Object first = Arrays.stream(all).filter(Objects::nonNull).findFirst().orElse(null);
        Class<?> only = first == null ? Object.class : first.getClass();
        if (!WordCode.takes(only, parts)) {
            return;
        }
        WordCode candidate = WordCode.of(only, parts);
        for (Object value : all) {
            if (value != null && (value.getClass() != only || !candidate.fits(value))) {
                return;
            }
        }
        type = only;
        code = candidate;
        width = WordCode.width(only, parts);
        words = new long[Math.multiplyExact(length, width)];
        objects = new Object[0];
        for (int at = 0; at < length; at++) {
            if (all[at] != null) {
                set(at, all[at]);
            }
        }
    }

    private void toObjects() {
        objects = new Object[length];
        for (int at = 0; at < length; at++) {
            objects[at] = get(at);
        }
        type = null;
        code = null;
        words = new long[0];
    }

    /**
     * Prefetches the last slot of some groups that have {@code slots} slots each, so that the cache misses overlap.
     */
    void fetch(int[] groups, int count, int slots) {
        long all = 0;
        for (int row = 0; row < count && length > FEW; row++) {
            int at = (GroupedAccumulator.id(groups[row]) + 1) * slots - 1;
            all += type != null
                    ? words[at * width] + words[(at + 1) * width - 1]
                    : objects[at] instanceof ArrayList ? 1 : 0;
        }
        touched = all;
    }
}
