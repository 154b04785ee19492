package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.record.Primitives;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An array of objects that unboxes them if they are many, and all have one {@link WordLayout}. They are then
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

    /** The class of the last boxed object, and whether one of them was neither small nor a short string. */
    private @Nullable Class<?> lastClass;

    private boolean hasVariableSizes;

    /** The memory of the boxed strings, until {@link #hasVariableSizes} is set. */
    private long stringBytes;

    /** The layout of all objects if they are unboxed; otherwise null. */
    private @Nullable WordLayout layout;

    private @Nullable WordCode code;
    private long[] words = {};
    private StringSlots strings = new StringSlots();
    private boolean hasStrings;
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

    /** Returns the object in a slot, or a copy of it. */
    @Nullable
    Object get(int at) {
        return code == null ? objects[at] : code.make(words, at * width, strings);
    }

    void set(int at, @Nullable Object value) {
        if (code != null && value != null && code.fits(value)) {
            code.store(value, words, at * width, strings);
            return;
        } else if (code != null) {
            toObjects();
        }
        hadNull |= value == null;
        box(at, value);
    }

    @SuppressWarnings("ReferenceEquality") // a state that was changed in place is the same object
    private void box(int at, @Nullable Object value) {
        if (!hasVariableSizes && value != objects[at]) {
            if (value instanceof String text) {
                hasVariableSizes = text.length() > StringSlots.MAX_SHORT_LENGTH;
            } else if (value != null && value.getClass() != lastClass) {
                lastClass = value.getClass();
                hasVariableSizes = !isSmall(value);
            }
            stringBytes += StringSlots.bytesOf(value) - (stringBytes == 0 ? 0 : StringSlots.bytesOf(objects[at]));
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
            box(to, objects[from]);
        }
        for (int i = 0; code != null && i < width; i++) {
            words[to * width + i] = words[from * width + i];
            if (hasStrings) {
                strings.set(to * width + i, strings.get(from * width + i));
            }
        }
    }

    /** Returns the layout of all objects if they are unboxed; otherwise null. */
    @Nullable
    WordLayout layout() {
        return layout;
    }

    /** Returns the words of all slots, valid until the slots grow or become boxed. */
    long[] words() {
        return words;
    }

    StringSlots strings() {
        return strings;
    }

    /** Unboxes the objects if possible, however few they are. Only the first call tries, and needs a filled slot. */
    void preferWords() {
        if (!isWordsTried && layout == null && !hadNull) {
            toWords(true);
        }
        isWordsTried = true;
    }

    /** Returns whether it holds objects that {@link #knownBytes} does not include, or that may be large. */
    boolean hasObjects() {
        return layout == null ? hasVariableSizes : strings.hadLong();
    }

    /** Returns the memory of the objects if they are unboxed, or are all numbers, dates, timestamps or short strings. */
    long knownBytes() {
        long boxes = lastClass == null || hasVariableSizes ? 0 : (long) SMALL_OBJECT_BYTES * length;
        return layout == null ? boxes + stringBytes : (long) Long.BYTES * words.length + strings.bytes();
    }

    /** Grows to this many slots. */
    void resize(int slots) {
        if (layout == null && slots > FEW && length > 0 && !hadNull) {
            toWords(false);
        }
        length = slots;
        if (layout == null) {
            objects = Arrays.copyOf(objects, slots);
        } else {
            words = Arrays.copyOf(words, Math.multiplyExact(slots, width));
            strings.resize(hasStrings ? words.length : 0);
        }
    }

    private void toWords(boolean areFew) {
        @Nullable Object[] all = objects;
        Object first = Arrays.stream(all).filter(Objects::nonNull).findFirst().orElse(null);
        WordLayout common = first == null ? null : WordLayout.of(first, parts);
        if (common == null || (areFew && !common.paysForFew())) {
            return;
        }
        WordCode candidate = WordCode.of(common);
        for (Object value : all) {
            if (value != null && !candidate.fits(value)) {
                return;
            }
        }
        layout = common;
        code = candidate;
        width = common.width();
        words = new long[Math.multiplyExact(length, width)];
        hasStrings = common.hasStrings();
        strings.resize(hasStrings ? words.length : 0);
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
        layout = null;
        code = null;
        words = new long[0];
        strings = new StringSlots();
        hasStrings = false;
    }

    /**
     * Prefetches the last slot of some groups that have {@code slots} slots each, so that the cache misses overlap.
     */
    void fetch(int[] groups, int count, int slots) {
        long all = 0;
        for (int row = 0; row < count && length > FEW; row++) {
            int at = (GroupedAccumulator.id(groups[row]) + 1) * slots - 1;
            all += layout != null
                    ? words[at * width] + words[(at + 1) * width - 1]
                    : objects[at] instanceof ArrayList ? 1 : 0;
            all += hasStrings && strings.get(at * width + width / 2) == null ? 1 : 0;
        }
        touched = all;
    }
}
