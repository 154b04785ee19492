package io.evenkeel.internal.memory;

import io.evenkeel.record.Schema;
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

    /** Large collections that are nested more deeply usually share their elements, which samples would count many times. */
    private static final int MAX_SAMPLE_DEPTH = 2;

    private final ClassValue<ClassShell> shells = new ClassValue<>() {
        @Override
        protected ClassShell computeValue(Class<?> type) {
            return ClassShell.of(type);
        }
    };

    private final boolean countsSchemas;

    public ObjectSizes() {
        this(true);
    }

    private ObjectSizes(boolean countsSchemas) {
        this.countsSchemas = countsSchemas;
    }

    /** Returns the estimator for objects that will be decoded, after which equal schemas of {@code Row}s are one object. */
    public static ObjectSizes ofDecoded() {
        return new ObjectSizes(false);
    }

    /** Returns the shallow size of a field or element of a type. */
    public static long ofField(Class<?> declared) {
        return ClassShell.bytesOf(declared);
    }

    /** Returns the deep size of an object. */
    public long of(@Nullable Object root) {
        long flat = flat(root);
        return flat >= 0 ? flat : new Walk(true).size(root);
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

    /** How many objects one represents that was reached through {@code depth} sampled collections. */
    private record Sample(double weight, int depth) {

        static final Sample EXACT = new Sample(1, 0);

        Sample oneOf(int elements) {
            return new Sample(weight * elements, depth + 1);
        }
    }

    private record Pending(Object value, Sample sample) {}

    /** One breadth-first traversal of an object graph. Confined to a thread. */
    private final class Walk {

        private final IdentityHashMap<Object, Boolean> seen = new IdentityHashMap<>();
        private final Deque<Pending> toVisit = new ArrayDeque<>();

        private final boolean samples;

        Walk(boolean samples) {
            this.samples = samples;
        }

        long size(@Nullable Object root) {
            later(root, Sample.EXACT);
            double bytes = 0;
            for (Pending next = toVisit.poll(); next != null; next = toVisit.poll()) {
                if (next.sample().depth() > MAX_SAMPLE_DEPTH) {
                    return new Walk(false).size(root);
                }
                bytes += next.sample().weight() * visit(next.value(), next.sample());
            }
            return Math.round(bytes);
        }

        private void later(@Nullable Object value, Sample sample) {
            if (value == null
                    || value instanceof Enum<?>
                    || value instanceof Class<?>
                    || (!countsSchemas && value instanceof Schema)) {
                return;
            }
            if (seen.put(value, Boolean.TRUE) == null) {
                toVisit.add(new Pending(value, sample));
            }
        }

        /** Returns the size of an object without those that it references, which are queued. */
        private long visit(Object value, Sample sample) {
            long flat = flat(value);
            if (flat >= 0) {
                return flat;
            } else if (value.getClass().isArray()) {
                if (value instanceof Object[] elements) {
                    visitAll(Arrays.asList(elements), sample);
                }
                return ClassShell.array(Array.getLength(value), value.getClass().getComponentType());
            } else if (value instanceof Collection<?> collection && isOfJdk(value)) {
                return 48 + visitAll(collection, sample) * perElement(collection);
            } else if (value instanceof Map<?, ?> map && isOfJdk(value)) {
                visitAll(map.keySet(), sample);
                return 64 + visitAll(map.values(), sample) * (perEntry(map) + 5);
            } else if (value instanceof Optional<?> optional) {
                later(optional.orElse(null), sample);
                return 16;
            } else if (value instanceof BigInteger number) {
                return 40 + ClassShell.array(number.bitLength() / 32 + 1, int.class);
            } else if (value instanceof BigDecimal number) {
                return 40 + (number.precision() > 18 ? 40 + ClassShell.array(number.precision() / 9, int.class) : 0);
            }
            return visitFields(value, sample);
        }

        /** Queues the elements, or a sample if there are many, and returns their number. */
        private int visitAll(Collection<?> collection, Sample sample) {
            int count = 0;
            try {
                count = collection.size();
                // The step is odd, for elements of alternating sizes.
                int step = samples && count > SAMPLED_FROM ? (count / SAMPLES) | 1 : 1;
                Iterator<?> elements = collection.iterator();
                for (int i = 0; i < count && elements.hasNext(); i++) {
                    Object element = elements.next();
                    if (i % step == 0) {
                        later(element, step == 1 ? sample : sample.oneOf(Math.min(step, count - i)));
                    }
                }
            } catch (RuntimeException changedMeanwhile) {
                // A race does not always end in a ConcurrentModificationException.
            }
            return count;
        }

        private long visitFields(Object value, Sample sample) {
            ClassShell shell = shells.get(value.getClass());
            for (Field field : shell.references()) {
                try {
                    later(field.get(value), sample);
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
