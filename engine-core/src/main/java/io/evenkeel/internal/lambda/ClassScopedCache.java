package io.evenkeel.internal.lambda;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cache of what is derived from classes and functions, which keeps no class loader alive. Each entry is stored with the class
 * in its key whose loader is furthest down the hierarchy, and is collected with that class. A value may refer only to classes
 * that those in its key can see. Thread-safe: a lock for each class, which is not held while a value is computed.
 */
public final class ClassScopedCache<V> {

    /** A part of a key that refers to classes. Classes, enum constants, lists and optionals need not implement it. */
    public interface Key {

        /** Returns the classes, or further parts that refer to them. */
        List<?> keyParts();
    }

    private static final int MAX_ENTRIES_PER_CLASS = 256;

    /** The wait is bounded, since the computing thread may need a class that the waiting one is initialising. */
    private static final int MAX_WAIT_SECONDS = 5;

    private final ClassValue<Map<List<?>, V>> entries = new ClassValue<>() {
        @Override
        protected Map<List<?>, V> computeValue(Class<?> type) {
            return new LruCache<>(MAX_ENTRIES_PER_CLASS);
        }
    };

    /** The keys whose values are being computed. */
    private final Map<List<?>, CountDownLatch> pending = new ConcurrentHashMap<>();

    /**
     * Returns the value of a key. The first tasks of a stage all miss at the same time, so they wait for one of them. If that
     * one fails or is late, the others compute values too, but all get the same.
     */
    public V get(List<?> key, Supplier<V> compute) {
        Map<List<?>, V> ofClass = entries.get(owner(key, ClassScopedCache.class));
        V known = find(ofClass, key);
        if (known != null) {
            return known;
        }
        CountDownLatch own = new CountDownLatch(1);
        CountDownLatch other = pending.putIfAbsent(key, own);
        try {
            if (other != null) {
                await(other);
            }
            known = find(ofClass, key);
            V value = known != null ? known : compute.get();
            synchronized (ofClass) {
                return ofClass.computeIfAbsent(key, absent -> value);
            }
        } finally {
            pending.remove(key, own);
            own.countDown();
        }
    }

    private @Nullable V find(Map<List<?>, V> ofClass, List<?> key) {
        synchronized (ofClass) {
            return ofClass.get(key);
        }
    }

    private static void await(CountDownLatch computed) {
        try {
            boolean unused = computed.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static Class<?> owner(@Nullable Object part, Class<?> soFar) {
        if (part instanceof Class<?> type) {
            boolean isSameLoader = type.getClassLoader() == soFar.getClassLoader();
            return (isSameLoader ? soFar == ClassScopedCache.class : depth(type) > depth(soFar)) ? type : soFar;
        } else if (part instanceof Enum<?> constant) {
            return owner(constant.getDeclaringClass(), soFar);
        } else if (part instanceof Optional<?> optional) {
            return owner(optional.orElse(null), soFar);
        } else if (part instanceof Key key) {
            return owner(key.keyParts(), soFar);
        }
        Class<?> owner = soFar;
        if (part instanceof List<?> parts) {
            for (Object next : parts) {
                owner = owner(next, owner);
            }
        }
        return owner;
    }

    /** The engine's loader and its parents outlive the cache, so any other loader ranks below them, whatever its parent is. */
    @SuppressWarnings("ReferenceEquality") // class loaders have no other equality
    private static int depth(Class<?> type) {
        for (ClassLoader own = ClassScopedCache.class.getClassLoader(); own != null; own = own.getParent()) {
            if (own == type.getClassLoader()) {
                return 0;
            }
        }
        int depth = 0;
        for (ClassLoader loader = type.getClassLoader(); loader != null; loader = loader.getParent()) {
            depth++;
        }
        return depth;
    }
}
