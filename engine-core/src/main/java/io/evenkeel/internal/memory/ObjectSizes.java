package io.evenkeel.internal.memory;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the deep heap size of an object. An object that it references twice is counted once; enum constants,
 * classes and small cached numbers count nothing.
 *
 * <p>Exact for HotSpot's layout with compressed references where the object is made of primitives, strings, boxes,
 * arrays, records and the application's own classes. The JDK's collections are estimated by their number of elements,
 * as if they had no spare room, which is within half of the true size. Of an array or collection of more than
 * {@value #SAMPLED_FROM} elements {@value #SAMPLES} evenly spaced ones are sampled; other classes of the JDK count with
 * their shallow size.
 *
 * <p>A row may reference a collection that another thread is changing. Elements that cannot be read then count nothing.
 *
 * <p>Thread-safe: no state but a cache of classes.
 */
public final class ObjectSizes {

    private static final int SAMPLED_FROM = 400;
    private static final int SAMPLES = 100;
    private static final int CHARACTERS_LOOKED_AT = 32;
    private static final long STRING_BYTES = 24;
    private static final long NODE_BYTES = 32;

    /** Exceeds any heap, and leaves room for callers to add sizes. */
    private static final double MAX_BYTES = 0x1p44;

    private final ClassValue<ClassShell> shells = new ClassValue<>() {
        @Override
        protected ClassShell computeValue(Class<?> type) {
            return ClassShell.of(type);
        }
    };

    /** Returns the shallow size of a field or element of a type. */
    public static long ofField(Class<?> declared) {
        return ClassShell.bytesOf(declared);
    }

    /** Returns the deep size of an object. */
    public long of(@Nullable Object root) {
        long flat = flat(root);
        return flat >= 0 ? flat : new Walk().size(root);
    }

    /** Returns the size of an object that needs no traversal; -1 for others. */
    public static long flat(@Nullable Object value) {
        if (value == null || value instanceof Boolean || value instanceof Byte) {
            return 0;
        } else if (value instanceof String text) {
            return STRING_BYTES + ClassShell.array(text.length() * (isWide(text) ? 2L : 1L), byte.class);
        } else if (value instanceof Long || value instanceof Double) {
            return 24;
        } else if (value instanceof Integer || value instanceof Float || value instanceof Short) {
            return 16;
        } else if (value instanceof byte[] bytes) {
            return ClassShell.array(bytes.length, byte.class);
        }
        return -1;
    }

    /** Returns whether a string needs two bytes per character, judging by its first characters. */
    private static boolean isWide(String text) {
        int end = Math.min(text.length(), CHARACTERS_LOOKED_AT);
        for (int i = 0; i < end; i++) {
            if (text.charAt(i) > 0xFF) {
                return true;
            }
        }
        return false;
    }

    /** An object to visit, which represents {@code weight} objects if it was reached through a sample. */
    private record Pending(Object value, double weight) {}

    /** One breadth-first traversal of an object graph. Confined to a thread. */
    private final class Walk {

        private final IdentityHashMap<Object, Boolean> seen = new IdentityHashMap<>();
        private final Deque<Pending> toVisit = new ArrayDeque<>();

        long size(@Nullable Object root) {
            later(root, 1);
            double bytes = 0;
            for (Pending next = toVisit.poll(); next != null; next = toVisit.poll()) {
                bytes += next.weight() * visit(next.value(), next.weight());
            }
            return Math.round(Math.min(bytes, MAX_BYTES));
        }

        private void later(@Nullable Object value, double weight) {
            if (value == null || value instanceof Enum<?> || value instanceof Class<?>) {
                return;
            }
            if (seen.put(value, Boolean.TRUE) == null) {
                toVisit.add(new Pending(value, weight));
            }
        }

        /** Returns the size of an object without those that it references, which are queued. */
        private long visit(Object value, double weight) {
            long flat = flat(value);
            if (flat >= 0) {
                return flat;
            } else if (value.getClass().isArray()) {
                if (value instanceof Object[] elements) {
                    visitAll(Arrays.asList(elements), weight);
                }
                return ClassShell.array(Array.getLength(value), value.getClass().getComponentType());
            } else if (value instanceof Collection<?> collection && isOfJdk(value)) {
                return 48 + visitAll(collection, weight) * perElement(collection);
            } else if (value instanceof Map<?, ?> map && isOfJdk(value)) {
                visitAll(map.keySet(), weight);
                return 64 + visitAll(map.values(), weight) * (perEntry(map) + 5);
            } else if (value instanceof Optional<?> optional) {
                later(optional.orElse(null), weight);
                return 16;
            } else if (value instanceof BigInteger number) {
                return 40 + ClassShell.array(number.bitLength() / 32 + 1, int.class);
            } else if (value instanceof BigDecimal number) {
                return 40 + (number.precision() > 18 ? 40 + ClassShell.array(number.precision() / 9, int.class) : 0);
            }
            return visitFields(value, weight);
        }

        /** Queues the elements, or a sample if there are many, and returns their number. */
        private int visitAll(Collection<?> collection, double weight) {
            int count = 0;
            try {
                count = collection.size();
                int step = count <= SAMPLED_FROM ? 1 : (count / SAMPLES) | 1; // odd, for elements of alternating sizes
                Iterator<?> elements = collection.iterator();
                for (int i = 0; i < count && elements.hasNext(); i++) {
                    Object element = elements.next();
                    if (i % step == 0) {
                        later(element, weight * Math.min(step, count - i));
                    }
                }
            } catch (RuntimeException changedMeanwhile) {
                // Detection is best effort, so a race may also throw something other than
                // ConcurrentModificationException.
            }
            return count;
        }

        private long visitFields(Object value, double weight) {
            ClassShell shell = shells.get(value.getClass());
            for (Field field : shell.references()) {
                try {
                    later(field.get(value), weight);
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(field + " was made accessible", e);
                }
            }
            return shell.bytes();
        }
    }

    private static boolean isOfJdk(Object value) {
        return value.getClass().getName().startsWith("java.");
    }

    private static long perElement(Collection<?> collection) {
        if (collection instanceof Set<?>) {
            return NODE_BYTES + 5;
        }
        return collection instanceof java.util.LinkedList<?> ? 24 : 4;
    }

    private static long perEntry(Map<?, ?> map) {
        return map instanceof HashMap<?, ?> && !(map instanceof LinkedHashMap<?, ?>) ? NODE_BYTES : 40;
    }
}
