package io.evenkeel.internal.column;

import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What is looked at of a value: all of it, or what some of its accessors give; with none of these, only whether it is there.
 * Immutable.
 *
 * @param parts by accessor, what is looked at of what it gives; empty if all is looked at
 */
public record PartsRead(boolean isAll, Map<String, PartsRead> parts) implements Serializable {

    public static final PartsRead ALL = new PartsRead(true, Map.of());

    public static final PartsRead NOTHING = new PartsRead(false, Map.of());

    static final String KEY = "key";

    static final String VALUE = "value";

    /** Stands for any element of an iterable, as if an accessor gave it. */
    static final String EACH = "each";

    /** The accessors of the sides of {@link io.evenkeel.record.Groups}. */
    static final List<String> SIDES = List.of("first", "second", "third", "fourth");

    /** Copies the map. */
    public PartsRead {
        parts = Map.copyOf(parts);
    }

    /** One part of a value. */
    public static PartsRead of(String accessor, PartsRead read) {
        return new PartsRead(false, Map.of(accessor, read));
    }

    /** What is looked at of the key of a pair. */
    public PartsRead key() {
        return ofPair(KEY);
    }

    /** What is looked at of the value of a pair. */
    public PartsRead value() {
        return ofPair(VALUE);
    }

    /** What is looked at of each element of an iterable. */
    public PartsRead each() {
        return among(List.of(EACH), EACH);
    }

    /** What is looked at of one side of the groups of a key. */
    public PartsRead side(int side) {
        return among(SIDES, SIDES.get(side));
    }

    private PartsRead ofPair(String accessor) {
        return among(List.of(KEY, VALUE), accessor);
    }

    /** Other methods than the accessors, such as {@code hashCode}, look at all. */
    private PartsRead among(List<String> accessors, String accessor) {
        return !isAll && accessors.containsAll(parts.keySet()) ? parts.getOrDefault(accessor, NOTHING) : ALL;
    }

    /** What is looked at by two. */
    public PartsRead and(PartsRead other) {
        if (isAll || other.isAll) {
            return ALL;
        } else if (parts.isEmpty()) {
            return other;
        }
        Map<String, PartsRead> all = new HashMap<>(parts);
        other.parts.forEach((accessor, read) -> all.merge(accessor, read, PartsRead::and));
        return new PartsRead(false, all);
    }
}
