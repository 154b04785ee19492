package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.StructuralHash;
import io.evenkeel.internal.codec.ValueCopier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A set of values that are compared like keys. Integers and longs are stored unboxed, with open addressing. Stateless:
 * the caller owns the array.
 *
 * <pre>
 * set:      Integers | Longs | all other values, a Set of strings and {@link DistinctValue}s    each null until there is one
 * others:   instead of the Set, a String[] while they are only a few strings
 * numbers:  a long[] of slots, a power of two, 0 where there is none | how many are used | 1 if there is the number 0
 * </pre>
 */
public final class DistinctSet {
    /** The combiner of sets of which only the {@link #size} is read. */
    public static final Combiner<Object, Object[]> COUNTING =
            new ObjectCombiner<>(DistinctSet::of, DistinctSet::add, DistinctSet::merge);

    private static final int INTEGERS = 0;
    private static final int LONGS = 1;
    private static final int OTHERS = 2;
    private static final int TRAILER = 2;
    private static final int STRIDE = 61;
    private static final int MAX_LISTED = 8;

    private DistinctSet() {}

    static Object[] empty() {
        return new Object[OTHERS + 1];
    }

    /** Returns a set of one value. */
    public static Object[] of(@Nullable Object value) {
        return add(empty(), value);
    }

    /** Adds a value. */
    public static Object[] add(Object[] set, @Nullable Object value) {
        if (value instanceof Integer || value instanceof Long) {
            addNumber(set, value instanceof Integer ? INTEGERS : LONGS, ((Number) value).longValue());
        } else if (!(value instanceof String text && addListed(set, text))) {
            others(set)
                    .add(
                            value instanceof String
                                    ? value
                                    : new DistinctValue(value == null ? null : ValueCopier.copy(value)));
        }
        return set;
    }

    /** Returns false if the string needs a hash set, which takes several times the memory of a short array. */
    private static boolean addListed(Object[] set, String value) {
        if (set[OTHERS] == null) {
            set[OTHERS] = new String[] {value};
            return true;
        }
        if (!(set[OTHERS] instanceof String[] listed)) {
            return false;
        }
        for (String known : listed) {
            if (known.equals(value)) {
                return true;
            }
        }
        if (listed.length == MAX_LISTED) {
            return false;
        }
        String[] longer = Arrays.copyOf(listed, listed.length + 1);
        longer[listed.length] = value;
        set[OTHERS] = longer;
        return true;
    }

    @SuppressWarnings("unchecked") // only this type is stored there
    private static Set<Object> others(Object[] set) {
        if (set[OTHERS] == null) {
            set[OTHERS] = new LinkedHashSet<>();
        } else if (set[OTHERS] instanceof String[] listed) {
            set[OTHERS] = new LinkedHashSet<Object>(Arrays.asList(listed));
        }
        return (Set<Object>) set[OTHERS];
    }

    private static void addNumber(Object[] set, int kind, long number) {
        long[] slots = (long[]) set[kind];
        if (slots == null || 4 * slots[slots.length - TRAILER] >= 3L * (slots.length - TRAILER)) {
            long[] larger = new long[TRAILER + (slots == null ? 4 : 2 * (slots.length - TRAILER))];
            each(set[kind], known -> put(larger, known));
            slots = larger;
            set[kind] = larger;
        }
        put(slots, number);
    }

    /** The hash depends on the table size, because numbers that arrive in a larger table's order would cluster. */
    private static void put(long[] slots, long number) {
        int end = slots.length - TRAILER;
        if (number == 0) {
            slots[end + 1] = 1;
            return;
        }
        int at = (int) StructuralHash.finish(StructuralHash.step(end * 0x9E3779B97F4A7C15L, number)) & (end - 1);
        while (slots[at] != 0 && slots[at] != number) {
            at = (at + 1) & (end - 1);
        }
        slots[end] += slots[at] == 0 ? 1 : 0;
        slots[at] = number;
    }

    private static void each(@Nullable Object numbers, LongConsumer taker) {
        if (numbers instanceof long[] slots) {
            for (int at = 0; at < slots.length - TRAILER; at++) {
                if (slots[at] != 0) {
                    taker.accept(slots[at]);
                }
            }
            if (slots[slots.length - 1] != 0) {
                taker.accept(0);
            }
        }
    }

    /** Adds all values of another set. */
    public static Object[] merge(Object[] set, Object[] more) {
        mergeNumbers(set, INTEGERS, more);
        mergeNumbers(set, LONGS, more);
        if (more[OTHERS] instanceof String[] listed) {
            for (String value : listed) {
                add(set, value);
            }
        } else if (more[OTHERS] != null) {
            others(set).addAll(others(more));
        }
        return set;
    }

    /**
     * Visits the other table in long strides, because its order would cause clustering in a table of the same size.
     */
    private static void mergeNumbers(Object[] set, int kind, Object[] more) {
        if (more[kind] instanceof long[] slots) {
            int end = slots.length - TRAILER;
            for (int i = 0; i < end; i++) {
                long number = slots[(i * STRIDE) & (end - 1)];
                if (number != 0) {
                    addNumber(set, kind, number);
                }
            }
            if (slots[end + 1] != 0) {
                addNumber(set, kind, 0);
            }
        }
    }

    /** Returns a stand-in for a set whose values were counted elsewhere. Only {@link #size} accepts it. */
    public static Object[] counted(long size) {
        return new Object[] {size};
    }

    /** Returns the number of values. */
    public static long size(Object[] set) {
        if (set[0] instanceof Long counted) {
            return counted;
        }
        long size = 0;
        for (Object part : set) {
            size += part instanceof long[] slots
                    ? slots[slots.length - TRAILER] + slots[slots.length - 1]
                    : part instanceof String[] listed
                            ? listed.length
                            : part instanceof Set<?> values ? values.size() : 0;
        }
        return size;
    }

    /** Returns the values in an unspecified order. */
    @SuppressWarnings({"unchecked", "NullAway"}) // what was added is a V, which may be null
    public static <V> List<V> values(Object[] set) {
        List<Object> values = new ArrayList<>();
        each(set[INTEGERS], number -> values.add((int) number));
        each(set[LONGS], values::add);
        if (set[OTHERS] instanceof String[] listed) {
            Collections.addAll(values, (Object[]) listed);
        } else if (set[OTHERS] != null) {
            others(set).forEach(value -> values.add(value instanceof DistinctValue wrapped ? wrapped.value() : value));
        }
        return (List<V>) values;
    }
}
