package io.evenkeel.internal.codec;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The names by which classes stand in stored bytes: in descriptors, in fingerprints of records, in what serialisers write,
 * and in the hashes that decide where a key lies. A class of the engine may move to another package all the same: it gets a
 * line in {@link #MOVED}, is written by the first name of its line, and found by each of them. Classes of applications are
 * called what they are called. Stateless.
 */
final class StoredNames {

    /** For each class that has moved all names it had, the oldest first, and the one it has now at the end. */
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

    /** All names that classes had or have which have moved. */
    static Set<String> moved() {
        return Set.copyOf(PRESENT.keySet());
    }

    /** The name that a class is written by; that of an array as {@link Class#getName} has it. */
    static String of(Class<?> type) {
        return replaced(type.getName(), FIRST);
    }

    /** The name that the class has now which was written by this one. */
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
     * Finds the class that was written by a name.
     *
     * @throws ClassNotFoundException if there is none
     */
    static Class<?> find(String stored, ClassLoader loader) throws ClassNotFoundException {
        return Class.forName(present(stored), false, loader);
    }
}
