package io.evenkeel.internal.lambda;

import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a value that are read: all of it, or some of its parts. With no parts, only the value's class and whether
 * it is null are read. A consumer that meets an accessor that the value does not have must read all of the value.
 * Immutable.
 *
 * @param parts what is read of each part, by {@linkplain #accessor accessor}; empty if everything is read
 */
public record PartsRead(boolean isAll, Map<String, PartsRead> parts) implements Serializable {

    public static final PartsRead ALL = new PartsRead(true, Map.of());

    public static final PartsRead NOTHING = new PartsRead(false, Map.of());

    public static final String KEY = "key";

    public static final String VALUE = "value";

    /** Stands for the value of an {@code Optional}, which is null if that is empty. */
    public static final String CONTENT = "content of Optional";

    private static final String COLUMN = "column ";

    /** Stands for any element of an iterable, as if an accessor gave it. */
    static final String EACH = "each";

    /** The accessors of the sides of {@link io.evenkeel.record.Groups}. */
    static final List<String> SIDES = List.of("first", "second", "third", "fourth");

    private static final ClassValue<List<String>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> record) {
            return record.isRecord()
                    ? Arrays.stream(record.getRecordComponents())
                            .map(component -> accessor(record, component.getName()))
                            .toList()
                    : RecordShape.of(record).fields().stream()
                            .map(field -> accessor(field.getDeclaringClass(), field.getName()))
                            .toList();
        }
    };

    /** Copies the map. */
    public PartsRead {
        parts = Map.copyOf(parts);
    }

    /** Returns the name of a record's field as a part. The fields of pairs and groups have their plain names. */
    public static String accessor(Class<?> record, String field) {
        return record == Pair.class || Groups.class.isAssignableFrom(record) ? field : record.getName() + '.' + field;
    }

    /** Returns the accessors of a record's components or a bean's fields, in their order. */
    public static List<String> accessors(Class<?> record) {
        return ACCESSORS.get(record);
    }

    /** Returns the accessor of an empty part that only beans or {@code Row}s of exactly this class have. Any other value is then read whole. */
    public static String exactClass(Class<?> bean) {
        return "class " + bean.getName();
    }

    /** Returns the accessor of an array element. */
    public static String element(int index) {
        return "[" + index + "]";
    }

    /** Returns the accessor of a column of a {@code Row}. */
    public static String column(String name) {
        return COLUMN + name;
    }

    /** Returns the name of the column for which an accessor stands; empty for any other accessor. */
    public static Optional<String> columnOf(String accessor) {
        return accessor.startsWith(COLUMN) ? Optional.of(accessor.substring(COLUMN.length())) : Optional.empty();
    }

    boolean isLargerThan(int nodes) {
        return remaining(nodes) < 0;
    }

    private int remaining(int nodes) {
        int left = nodes - 1;
        for (PartsRead part : parts.values()) {
            left = left < 0 ? left : part.remaining(left);
        }
        return left;
    }

    /** One part of a value. */
    public static PartsRead of(String accessor, PartsRead read) {
        return new PartsRead(false, Map.of(accessor, read));
    }

    /** The same parts of each element of an iterable. */
    public static PartsRead ofEach(PartsRead read) {
        return of(EACH, read);
    }

    /** Returns what is read of the key of a pair. */
    public PartsRead key() {
        return ofPair(KEY);
    }

    /** Returns what is read of the value of a pair. */
    public PartsRead value() {
        return ofPair(VALUE);
    }

    /** Returns what is read of each element of an iterable. */
    public PartsRead each() {
        return among(List.of(EACH), EACH);
    }

    /** Returns what is read of one side of the groups of a key. */
    public PartsRead side(int side) {
        return among(SIDES, SIDES.get(side));
    }

    private PartsRead ofPair(String accessor) {
        return among(List.of(KEY, VALUE), accessor);
    }

    /** An accessor of another class means that the value is not what the caller expects: everything is read. */
    private PartsRead among(List<String> accessors, String accessor) {
        return !isAll && accessors.containsAll(parts.keySet()) ? parts.getOrDefault(accessor, NOTHING) : ALL;
    }

    /** Returns the same without the parts of which only the class is read, or whether they are null. */
    public PartsRead withoutInspected() {
        Map<String, PartsRead> kept = new HashMap<>();
        parts.forEach((accessor, read) -> kept.put(accessor, read.withoutInspected()));
        kept.values().removeIf(NOTHING::equals);
        return isAll ? this : new PartsRead(false, kept);
    }

    /** Returns what either of two consumers reads. */
    public PartsRead and(PartsRead other) {
        if (isAll || other.isAll) {
            return ALL;
        } else if (parts.isEmpty()) {
            return other;
        } else if (other.parts.isEmpty()) {
            return this;
        }
        Map<String, PartsRead> all = new HashMap<>(parts);
        other.parts.forEach((accessor, read) -> all.merge(accessor, read, PartsRead::and));
        return new PartsRead(false, all);
    }
}
