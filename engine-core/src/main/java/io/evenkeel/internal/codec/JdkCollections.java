package io.evenkeel.internal.codec;

import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The JDK classes that the list, set and map codecs accept: {@link ArrayList}, the hash sets and hash maps, and the
 * non-public classes ({@code List.of}, {@code Collections.unmodifiableMap}, views) that offer no more than a list, a
 * set or a map. {@link
 * CollectionKind} distinguishes their behaviours. Stateless.
 */
final class JdkCollections {

    static final String LIST = "list";
    static final String SET = "set";
    static final String MAP = "map";

    private static final Set<Class<?>> WITH_OWN_TYPE =
            Set.of(SortedSet.class, SortedMap.class, EnumSet.class, EnumMap.class, Deque.class, Queue.class);

    private JdkCollections() {}

    /** Returns the descriptor of the codec for this class, or null if it is no plain collection. */
    static @Nullable String descriptor(Class<?> type) {
        if (type == ArrayList.class) {
            return LIST;
        }
        if (type == HashSet.class || type == LinkedHashSet.class) {
            return SET;
        }
        if (type == HashMap.class || type == LinkedHashMap.class) {
            return MAP;
        }
        return isHidden(type) ? kind(type) : null;
    }

    static boolean isWrapper(Class<?> type) {
        return CollectionKind.ofClass(type) == CollectionKind.WRAPPER;
    }

    /** Returns whether the class is a view of another collection that can only be written as a copy of its elements. */
    static boolean isView(Class<?> type) {
        return isInternal(type) && !Serializable.class.isAssignableFrom(type);
    }

    private static boolean isHidden(Class<?> type) {
        return isInternal(type) && WITH_OWN_TYPE.stream().noneMatch(own -> own.isAssignableFrom(type));
    }

    private static boolean isInternal(Class<?> type) {
        return type.getModule() == Object.class.getModule()
                && (type.getPackageName().startsWith("java.util")
                        || type.getName().startsWith("java.lang.ProcessEnvironment"))
                && !(Modifier.isPublic(type.getModifiers()) || Modifier.isProtected(type.getModifiers()))
                && !comparesByIdentity(type);
    }

    /** Views of identity maps and sets made from maps may hold elements that are equal. */
    private static boolean comparesByIdentity(Class<?> type) {
        return type.getName().contains("IdentityHashMap") || type.getName().endsWith("SetFromMap");
    }

    private static @Nullable String kind(Class<?> type) {
        if (List.class.isAssignableFrom(type)) {
            return LIST;
        }
        if (Set.class.isAssignableFrom(type)) {
            return SET;
        }
        return Map.class.isAssignableFrom(type) ? MAP : null;
    }
}
