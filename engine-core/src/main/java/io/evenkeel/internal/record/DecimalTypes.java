package io.evenkeel.internal.record;

import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The column types that the decimals in a value are known to fit. Immutable.
 *
 * @param types by the path of {@linkplain #step properties} that leads to the decimals; optionals, lists and maps add no step
 */
public record DecimalTypes(Map<List<String>, DecimalType> types) implements Serializable {

    /** Nothing is known. */
    public static final DecimalTypes NONE = new DecimalTypes(Map.of());

    private static final String MUTABLE = "!";

    /** Bounds the paths of plans that nest their rows again and again. */
    private static final int MAX_DEPTH = 8;

    /** Copies the map. */
    public DecimalTypes {
        types = Map.copyOf(types);
    }

    /** Returns the step to a property. That of a record component is its name. */
    public static String step(RowClass owner, Property property) {
        return owner.type().isRecord() ? property.name() : MUTABLE + property.name();
    }

    /** Returns whether nothing is known. */
    public boolean isEmpty() {
        return types.isEmpty();
    }

    /** Returns the type of the value itself, if it is a decimal. */
    public Optional<DecimalType> own() {
        return Optional.ofNullable(types.get(List.<String>of())).filter(DecimalType::isValid);
    }

    /** Returns what is known of a part of the value. */
    public DecimalTypes part(String step) {
        Map<List<String>, DecimalType> below = new HashMap<>();
        types.forEach((path, type) -> {
            if (!path.isEmpty() && path.get(0).equals(step)) {
                below.put(List.copyOf(path.subList(1, path.size())), type);
            }
        });
        return new DecimalTypes(below);
    }

    /** Adds what is known of a part. */
    public DecimalTypes with(String step, DecimalTypes part) {
        Map<List<String>, DecimalType> all = new HashMap<>(types);
        part.types.forEach((path, type) -> {
            if (path.size() < MAX_DEPTH) {
                all.put(Stream.concat(Stream.of(step), path.stream()).toList(), type);
            }
        });
        return new DecimalTypes(all);
    }

    /** Returns what is known of a value that is either this one or another. */
    public DecimalTypes or(DecimalTypes other) {
        Map<List<String>, DecimalType> both = new HashMap<>(types);
        both.keySet().retainAll(other.types.keySet());
        both.replaceAll((path, type) -> type.widen(other.types.getOrDefault(path, type)));
        return new DecimalTypes(both);
    }

    /** Returns what is still known after code that may have modified the value. */
    public DecimalTypes withoutMutableParts() {
        Map<List<String>, DecimalType> kept = new HashMap<>(types);
        kept.keySet().removeIf(path -> path.stream().anyMatch(step -> step.startsWith(MUTABLE)));
        return new DecimalTypes(kept);
    }
}
