package io.evenkeel.internal.scheduler.process;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The shared task parts that one executor has received, each with a number, so that it is sent once. The least recently
 * used are evicted on both sides. Confined to one thread.
 */
final class SentParts {

    private static final int MOST = 64;

    /** Parts are compared by identity. */
    private record Part(Object value) {

        @Override
        @SuppressWarnings("ReferenceEquality") // a part is sent once for each object
        public boolean equals(Object other) {
            return other instanceof Part part && part.value == value;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(value);
        }
    }

    private final Map<Part, Integer> numbers = new LinkedHashMap<>(16, 0.75f, true);
    private int next;

    /** Returns whether a part has to be sent. */
    boolean isNew(Object part) {
        return !numbers.containsKey(new Part(part));
    }

    /** Returns the number of a part. */
    int number(Object part) {
        return numbers.computeIfAbsent(new Part(part), unknown -> next++);
    }

    /** Returns the numbers that the executor can forget; they are not reused. */
    List<Integer> forgotten() {
        List<Integer> forgotten = new ArrayList<>(0);
        var parts = numbers.entrySet().iterator();
        while (numbers.size() > MOST) {
            forgotten.add(parts.next().getValue());
            parts.remove();
        }
        return forgotten;
    }
}
