package io.evenkeel.internal.exec.aggregate;

import java.util.ArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An array of objects. Where they are many, of one class, and nothing but numbers, they lie in it as words and are made when they
 * are asked for: none lies far away then, nor lives long enough for the collector to copy it. Confined to the task's thread.
 */
final class ObjectSlots {
    /** Fewer objects are near the processor anyway. */
    private static final int FEW = 1 << 13;

    private @Nullable Object[] objects = {};

    /** The class of all objects where they are words, so many for each; else null. */
    private @Nullable Class<?> type;

    private @Nullable WordCode code;
    private long[] words = {};
    private int width;
    private int length;
    private boolean hadNull;
    private boolean isWordsTried;

    @SuppressWarnings("UnusedVariable") // it is written so that reads for the processor are not left out
    private long touched;

    /** What was put at a place. */
    @Nullable
    Object get(int at) {
        return code == null ? objects[at] : code.make(words, at * width);
    }

    void set(int at, @Nullable Object value) {
        if (code != null && value != null && value.getClass() == type) {
            code.store(value, words, at * width);
            return;
        } else if (code != null) {
            toObjects();
        }
        hadNull |= value == null;
        objects[at] = value;
    }

    /** Puts what is at one place to another one, too. */
    void copy(int from, int to) {
        if (code == null) {
            objects[to] = objects[from];
        }
        for (int i = 0; code != null && i < width; i++) {
            words[to * width + i] = words[from * width + i];
        }
    }

    /** The class of all objects, if they are words. */
    @Nullable
    Class<?> type() {
        return type;
    }

    /** Those of all places, one behind the other; another array once there are objects again. */
    long[] words() {
        return words;
    }

    /** Makes words of the objects, however few they are, where that can be done. It is tried once, when there is a first one. */
    void preferWords() {
        if (!isWordsTried && type == null && !hadNull) {
            toWords();
        }
        isWordsTried = true;
    }

    /** Whether there are objects, which may grow. */
    boolean hasObjects() {
        return type == null;
    }

    /** What the words take. */
    long wordBytes() {
        return (long) Long.BYTES * words.length;
    }

    /** Makes room for more. */
    void resize(int places) {
        if (type == null && places > FEW && length > 0 && !hadNull) {
            toWords();
        }
        length = places;
        if (type == null) {
            objects = Arrays.copyOf(objects, places);
        } else {
            words = Arrays.copyOf(words, Math.multiplyExact(places, width));
        }
    }

    private void toWords() {
        @Nullable Object[] all = objects;
        Object first = all[0];
        Class<?> only = first == null ? Object.class : first.getClass();
        if (!WordCode.takes(only)) {
            return;
        }
        for (Object value : all) {
            if (value != null && value.getClass() != only) {
                return;
            }
        }
        type = only;
        code = WordCode.of(only);
        width = WordCode.width(only);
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
     * Looks at the last place of some groups, each of which has so many, for the processor's sake, which waits long for what lies
     * far away, but not one after the other.
     */
    void fetch(int[] groups, int count, int places) {
        long all = 0;
        for (int row = 0; row < count && length > FEW; row++) {
            int at = (GroupedAccumulator.id(groups[row]) + 1) * places - 1;
            all += type != null ? words[at * width] : objects[at] instanceof ArrayList ? 1 : 0;
        }
        touched = all;
    }
}
