package io.evenkeel.internal.vector;

import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Numbers for values, so that those which come again and again are kept once. Takes values of classes whose equal objects
 * can't be told apart. Gives up where most values are new. Filled by one thread; then any may read it.
 */
public final class Dictionary {

    private static final Set<Class<?>> TAKEN = Set.of(
            String.class,
            Integer.class,
            Long.class,
            Short.class,
            Character.class,
            BigDecimal.class,
            BigInteger.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            Instant.class,
            UUID.class);

    private static final int FIRST_VALUES = 16;

    /** Fewer values are near the processor anyway. */
    private static final int FEWEST_TO_FETCH = 1 << 12;

    /** For so many hashes {@link #fetch(int[], int)} may be called at a time. */
    static final int MOST_FETCHED = 1 << 7;

    /** From so many values on it looks whether they come again: fewer may all be new, and come again later. */
    private static final int FEW = 1 << 17;

    /** So many different values of rows that are kept get numbers, though at first most are new. */
    public static final int MOST_KEPT =
            (int) Math.min(1_200_000, Runtime.getRuntime().maxMemory() >> 11);

    /** Texts of so many characters are no codes: it gives up on fewer of these where next to none has come again. */
    private static final long LONG_TEXT = 14;

    private static final int FEW_LONG = 1 << 13;
    private static final double NEARLY_ALL = 0.99;

    /** Values that are this much crowded have hash codes that don't tell them apart. */
    private static final int MOST_PROBES = 64;

    /** What its values take. */
    private final RowSizes sizes;

    /**
     * The first one is null. An array of the class of the column: whoever knows that need not look at a value, which may lie far
     * away, to know its class.
     */
    private @Nullable Object[] values;

    private int size = 1;

    /** The hash of a value and, in the low half, its number; 0 where there is none. */
    private long[] slots = new long[32];

    @SuppressWarnings("UnusedVariable") // it is written so that reads for the processor are not left out
    private int touched;

    /** Numbers of texts that are looked into. */
    private final int[] fetched = new int[MOST_FETCHED];

    private Class<?> lastClass = String.class;
    private long asked;
    private long characters;
    private boolean hasGivenUp;
    private boolean isKept;

    /** @param type the class of the column */
    public Dictionary(Class<?> type, RowSizes sizes) {
        this.sizes = sizes;
        this.values = array(type, FIRST_VALUES);
    }

    /** One that takes no more than these values, of which the first one is null. */
    public Dictionary(@Nullable Object[] values) {
        this.sizes = new RowSizes(new ObjectSizes());
        this.values = values;
        this.size = values.length;
        this.slots = new long[0];
        this.hasGivenUp = true;
    }

    /** An array of a class that is no primitive one. */
    public static @Nullable Object[] array(Class<?> type, int length) {
        return (Object[]) Array.newInstance(type, length);
    }

    /** An empty one for the values that come next; it takes none if this one has given up. */
    public Dictionary renewed(RowSizes others) {
        Dictionary next = new Dictionary(values.getClass().getComponentType(), others);
        if (hasGivenUp) {
            next.giveUp();
        }
        return next;
    }

    /** Whether one takes values of a class. */
    public static boolean takes(Class<?> type) {
        return TAKEN.contains(type);
    }

    /** Whether it still takes values. */
    public boolean isWorthwhile() {
        return !hasGivenUp;
    }

    /** The hash that {@link #codeOf} wants. */
    static int hashOf(@Nullable Object value) {
        int hash = value == null ? 0 : value.hashCode() * 0x9E3779B9;
        return hash ^ hash >>> 16;
    }

    /**
     * Looks into what is compared with values of some hashes, for the processor's sake, which waits long for texts that lie far away,
     * but not one after the other.
     */
    void fetch(int[] hashes, int count) {
        if (size < FEWEST_TO_FETCH || hasGivenUp || !(values instanceof String[] texts)) {
            return;
        }
        int mask = slots.length - 1;
        for (int i = 0; i < count; i++) {
            fetched[i] = (int) slots[hashes[i] & mask];
        }
        int length = 0;
        for (int i = 0; i < count; i++) {
            String text = texts[fetched[i]];
            length += text == null ? 0 : text.length();
        }
        touched = length;
    }

    /** The value's number; below 0 if it has none, and then it is the last that was asked for. */
    int codeOf(@Nullable Object value, int hash) {
        asked++;
        if (value == null) {
            return 0;
        }
        if (value.getClass() != lastClass) {
            if (!takes(value.getClass())) {
                return giveUp();
            }
            lastClass = value.getClass();
        }
        int mask = slots.length - 1;
        int slot = hash & mask;
        for (int probes = 0; probes < MOST_PROBES; probes++) {
            long known = slots[slot];
            if (known == 0) {
                return add(value, hash, slot);
            }
            if ((int) (known >> Integer.SIZE) == hash) {
                Object other = values[(int) known];
                if (value == other || value.equals(other)) {
                    return (int) known;
                }
            }
            slot = slot + 1 & mask;
        }
        return giveUp();
    }

    /** Says that so many values came again whose numbers were known without asking. */
    void cameAgain(int count) {
        asked += count;
    }

    private int giveUp() {
        hasGivenUp = true;
        slots = new long[0];
        return -1;
    }

    /** Says that its rows are kept, and read again and again: more values are worth their numbers then. */
    public void keep() {
        isKept = true;
    }

    private boolean areMostNew() {
        if (size <= FEW) {
            return size > FEW_LONG && characters > LONG_TEXT * size && size > NEARLY_ALL * asked;
        }
        // of n rows that are drawn from k values, k (1 - e^(-n/k)) differ
        return 2L * size > asked && !(isKept && size <= -MOST_KEPT * Math.expm1(-(double) asked / MOST_KEPT));
    }

    private int add(Object value, int hash, int slot) {
        characters += value instanceof String text ? text.length() : 0;
        if (areMostNew()) {
            return giveUp();
        }
        sizes.add(value);
        slots[slot] = entry(hash, size);
        append(value);
        if (2 * size > slots.length) {
            growSlots();
        }
        return size - 1;
    }

    /** Gives a value the next number, for who tells values apart by itself, and never asks for their numbers. */
    public void append(@Nullable Object value) {
        if (size == values.length) {
            values = Arrays.copyOf(values, 2 * size);
        }
        values[size++] = value;
    }

    private static long entry(int hash, int code) {
        return (long) hash << Integer.SIZE | code;
    }

    private void growSlots() {
        long[] larger = new long[2 * slots.length];
        int mask = larger.length - 1;
        for (long known : slots) {
            if (known != 0) {
                int slot = (int) (known >> Integer.SIZE) & mask;
                while (larger[slot] != 0) {
                    slot = slot + 1 & mask;
                }
                larger[slot] = known;
            }
        }
        slots = larger;
    }

    /** The values by their numbers. */
    @Nullable
    public Object[] values() {
        return values;
    }

    /** The value that has a number. */
    public @Nullable Object value(int code) {
        return values[code];
    }

    /** Looks into the texts of some numbers: nothing depends on what it finds. */
    void fetch(int[] codes, int from, int to) {
        if (size < FEWEST_TO_FETCH || !(values instanceof String[] texts)) {
            return;
        }
        int length = 0;
        for (int at = from; at < to; at++) {
            String text = texts[codes[at]];
            length += text == null ? 0 : text.length();
        }
        touched = length;
    }

    /** How many numbers there are, from 0 on, after the end. */
    public int size() {
        return size;
    }

    /** Takes no more values, and leaves the memory that only these would need. */
    public void finish() {
        giveUp();
        values = Arrays.copyOf(values, size);
    }

    /** What it takes beside its values. */
    public long bytes() {
        return (long) Integer.BYTES * values.length + (long) Long.BYTES * slots.length;
    }
}
