package io.evenkeel.internal.codec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names of classes in stored bytes: in descriptors, record fingerprints, serializer output, and the hashes that
 * determine a key's partition. An engine class can still move to another package: it gets an entry in {@link #MOVED},
 * is written under the first name of that entry, and is resolved by any of them. Application classes keep their own
 * names. Stateless.
 */
final class StoredNames {

    /** All names of each class that has moved, from the oldest to the current one. */
    private static final List<List<String>> MOVED = List.of(
            List.of(
                    "io.evenkeel.aggregate.LongCombiner",
                    "io.evenkeel.internal.combine.LongCombiner",
                    "io.evenkeel.internal.exec.aggregate.LongCombiner"),
            List.of(
                    "io.evenkeel.aggregate.LongCombiner$Kind",
                    "io.evenkeel.internal.combine.LongCombiner$Kind",
                    "io.evenkeel.internal.exec.aggregate.LongCombiner$Kind"),
            List.of(
                    "io.evenkeel.aggregate.ObjectCombiner",
                    "io.evenkeel.internal.combine.ObjectCombiner",
                    "io.evenkeel.internal.exec.aggregate.ObjectCombiner"));

    private static final Map<String, String> FIRST = new HashMap<>();
    private static final Map<String, String> PRESENT = new HashMap<>();

    static {
        for (List<String> names : MOVED) {
            String present = names.get(names.size() - 1);
            FIRST.put(present, names.get(0));
            names.forEach(name -> PRESENT.put(name, present));
        }
    }

    private StoredNames() {}

    /** Returns all former and current names of the classes that have moved. */
    static Set<String> moved() {
        return Set.copyOf(PRESENT.keySet());
    }

    /** Returns the stored name of a class; for an array, in the format of {@link Class#getName}. */
    static String of(Class<?> type) {
        return replaced(type.getName(), FIRST);
    }

    /** Returns the current name of the class with this stored name. */
    static String present(String stored) {
        return replaced(stored, PRESENT);
    }

    /** Looks up a name, or that of an array's elements within it. */
    private static String replaced(String name, Map<String, String> names) {
        if (name.startsWith("[") && name.endsWith(";")) {
            int start = name.indexOf('L') + 1;
            String element = name.substring(start, name.length() - 1);
            return name.substring(0, start) + names.getOrDefault(element, element) + ";";
        }
        return names.getOrDefault(name, name);
    }

    /**
     * Returns the class with a stored name.
     *
     * @throws ClassNotFoundException if there is none
     */
    static Class<?> find(String stored, ClassLoader loader) throws ClassNotFoundException {
        return Class.forName(present(stored), false, loader);
    }
}
