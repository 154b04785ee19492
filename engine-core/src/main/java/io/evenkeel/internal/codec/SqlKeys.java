package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Converts values to keys that have {@link StructuralEquality} if SQL treats the values as equal: numbers of any class and
 * scale by their value, and times with an offset or a zone as instants. That includes the components of pairs, lists, maps,
 * rows, optionals and records without an {@code equals} of their own. Stateless.
 */
@SuppressWarnings("NullAway") // keys and their components may be null
public final class SqlKeys {

    /** Longer keys are lists. Nested pairs are faster, because they are stored in columns. */
    private static final int MAX_NESTED = 12;

    private static final int LONG_DIGITS = 19;

    private static final ClassValue<Boolean> CONVERTED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return converts(type, new HashSet<>());
        }
    };

    /** The key of a list. */
    record Elements(int size, Object keys) {}

    /** The key of a row that is compared by position. */
    record Columns(int size, Object keys) {}

    /** The key of a row that is compared by name. */
    record Fields(Map<String, Object> keys) {}

    /** The key of a record, whose own class may not be able to hold the keys of its components. */
    record Components(String type, Object keys) {}

    /** What a key is for. In set operations, times at different offsets differ. */
    public enum Use {
        VALUE,
        /** A row equals a list, since a key of several fields may be written as either. */
        JOIN,
        /** A set operation that compares all rows by position. */
        SET_BY_POSITION,
        /** A set operation that compares the top-level columns by position, and nested rows by name. */
        SET_STRUCTS_BY_NAME,
        /** A set operation that compares all rows by the names of their columns. A null one counts as missing. */
        SET_BY_NAME
    }

    private SqlKeys() {}

    /** Returns whether values of a declared class need a conversion to be compared with each other. */
    public static boolean converts(Class<?> type) {
        return CONVERTED.get(type);
    }

    private static boolean converts(Class<?> type, Set<Class<?>> seen) {
        if (type.isRecord()) {
            return seen.add(type)
                    && hasComponents(type)
                    && RecordShape.of(type).components().stream().anyMatch(part -> converts(part.type(), seen));
        }
        return isScalar(type) || type == Optional.class || isOpen(type);
    }

    /** Returns whether a class is one that {@link #ofScalar} converts. */
    public static boolean isScalar(Class<?> type) {
        return type == BigDecimal.class || type == OffsetDateTime.class || type == ZonedDateTime.class;
    }

    /** Returns whether a declared class leaves the classes of its values or of their elements open. */
    static boolean isOpen(Class<?> type) {
        return type.isInterface()
                || type.isAssignableFrom(Number.class)
                || type == Record.class
                || type == Row.class
                || List.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    private static boolean hasComponents(Class<?> type) {
        return type.isRecord() && RecordShape.of(type).hasGeneratedEquals();
    }

    /** Returns the key of a single value that is only compared with others of its class. */
    public static Object ofScalar(Object value) {
        return value instanceof BigDecimal decimal ? DecimalWords.strip(decimal) : SqlOrder.asInstant(value);
    }

    /** Returns the key of any value. */
    public static Object of(Object value) {
        return of(value, Use.VALUE);
    }

    /** Returns the key of a row in a set operation. That of a null row is not null, since a semi join would not match it. */
    public static Object ofSetMember(Object row, Use use) {
        return row == null ? new Columns(-1, "") : of(row, use);
    }

    private static Object of(Object value, Use use) {
        if (value == null || isOwnKey(value)) {
            return value;
        } else if (value instanceof Number number) {
            return ofNumber(number);
        } else if (value instanceof Pair<?, ?> pair) {
            return new Pair<>(of(pair.key(), use), of(pair.value(), use));
        } else if (value instanceof Record) {
            return converts(value.getClass()) ? ofRecord(value, use) : value;
        } else if (value instanceof Row row) {
            return ofRow(row, use);
        } else if (value instanceof List<?> list) {
            return new Elements(list.size(), ofEach(list, use));
        } else if (value instanceof Map<?, ?> map) {
            return ofMap(map, use);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(present -> of(present, use));
        }
        return use == Use.VALUE || use == Use.JOIN ? SqlOrder.asInstant(value) : value;
    }

    /** Tests for common classes, which is much faster than finding that a class does not implement an interface. */
    private static boolean isOwnKey(Object value) {
        return value instanceof String
                || value instanceof Long
                || value instanceof LocalDate
                || value instanceof Instant
                || value instanceof Boolean
                || value instanceof UUID;
    }

    private static Object ofRow(Row row, Use use) {
        if (use == Use.JOIN) {
            return of(row.values(), use);
        } else if (use != Use.SET_BY_NAME) {
            Use nested = use == Use.SET_STRUCTS_BY_NAME ? Use.SET_BY_NAME : use;
            return new Columns(row.schema().size(), ofEach(row.values(), nested));
        }
        Map<String, Object> keys = new HashMap<>();
        for (int i = 0; i < row.schema().size(); i++) {
            if (row.get(i) != null) {
                keys.put(row.schema().column(i).name(), of(row.get(i), use));
            }
        }
        return new Fields(keys);
    }

    private static Object ofEach(List<?> values, Use use) {
        List<Object> keys = new ArrayList<>(values.size());
        values.forEach(value -> keys.add(of(value, use)));
        return tuple(keys);
    }

    /** A map with two keys that SQL treats as equal also keeps its own keys, so that it loses no entry. */
    private static Object ofMap(Map<?, ?> map, Use use) {
        record Entry(Object original, Object key, Object value) {}
        List<Entry> entries = new ArrayList<>(map.size());
        map.forEach((key, mapped) -> entries.add(new Entry(key, of(key, use), of(mapped, use))));
        Map<Object, Object> keys = new HashMap<>();
        entries.forEach(entry -> keys.put(entry.key(), entry.value()));
        if (keys.size() < map.size()) {
            keys.clear();
            entries.forEach(entry -> keys.put(new Pair<>(entry.key(), entry.original()), entry.value()));
        }
        return keys.size() == map.size() ? keys : map;
    }

    private static Object ofRecord(Object value, Use use) {
        List<Object> keys = new ArrayList<>();
        for (RecordShape.Component component : RecordShape.of(value.getClass()).components()) {
            Object part = component.valueOf(value);
            keys.add(isScalar(component.type()) ? ofScalar(part) : converts(component.type()) ? of(part, use) : part);
        }
        return new Components(StoredNames.of(value.getClass()), tuple(keys));
    }

    private static Object tuple(List<Object> keys) {
        if (keys.isEmpty() || keys.size() > MAX_NESTED) {
            return keys;
        }
        Object tuple = keys.get(keys.size() - 1);
        for (int i = keys.size() - 2; i >= 0; i--) {
            tuple = new Pair<>(keys.get(i), tuple);
        }
        return tuple;
    }

    /** Returns a long if there is one of that value. A double stands for the decimal that it prints as. */
    private static Object ofNumber(Number number) {
        if (number instanceof Integer || number instanceof Short || number instanceof Byte) {
            return number.longValue();
        } else if (number instanceof BigDecimal decimal) {
            return ofDecimal(decimal);
        } else if (number instanceof BigInteger integer) {
            return ofDecimal(new BigDecimal(integer));
        } else if (!(number instanceof Double || number instanceof Float)) {
            return number;
        }
        double real = number.doubleValue();
        if (real == Math.rint(real) && Math.abs(real) < 0x1p63) {
            return (long) real;
        }
        return Double.isFinite(real) ? ofDecimal(BigDecimal.valueOf(real)) : (Object) real;
    }

    private static Object ofDecimal(BigDecimal decimal) {
        BigDecimal stripped = DecimalWords.strip(decimal);
        long digits = (long) stripped.precision() - stripped.scale();
        boolean isLong = stripped.scale() <= 0
                && (digits < LONG_DIGITS
                        || (digits == LONG_DIGITS && stripped.toBigInteger().bitLength() < Long.SIZE));
        return isLong ? (Object) stripped.longValue() : stripped;
    }

    /**
     * Returns the key of a value in a join, which is null, and so matches nothing, if any component is null. As in SQL, a
     * struct or a list in a column of a row is one value, whose own nulls match.
     */
    public static Object ofJoin(Object value) {
        return hasNull(value) ? null : of(value, Use.JOIN);
    }

    /** Returns whether a join key or one of its components is null. */
    public static boolean hasNull(Object value) {
        if (value == null || isOwnKey(value) || value instanceof Number) {
            return value == null;
        } else if (value instanceof Pair<?, ?> pair) {
            return hasNull(pair.key()) || hasNull(pair.value());
        } else if (value instanceof Record && hasComponents(value.getClass())) {
            for (RecordShape.Component part : RecordShape.of(value.getClass()).components()) {
                if (!part.type().isPrimitive() && hasNull(part.valueOf(value))) {
                    return true;
                }
            }
        } else if (value instanceof Row row) {
            for (int i = 0; i < row.schema().size(); i++) {
                if (row.get(i) == null) {
                    return true;
                }
            }
        } else if (value instanceof List<?> list) {
            for (Object element : list) {
                if (hasNull(element)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether a class is a record that {@link #ofJoin} may change. */
    public static boolean convertsInJoin(Class<?> type) {
        return hasComponents(type)
                && RecordShape.of(type).components().stream()
                        .anyMatch(part -> !part.type().isPrimitive());
    }

    /** Returns the one of two values with equal keys that has more digits. The choice does not depend on their order. */
    public static Object preferred(Object one, Object other) {
        if (one instanceof BigDecimal first && other instanceof BigDecimal second) {
            return second.scale() > first.scale() ? second : first;
        } else if (one == null || other == null || StructuralEquality.equals(one, other)) {
            return one;
        }
        String first = one.toString();
        String second = other.toString();
        int order = first.length() != second.length()
                ? Integer.compare(first.length(), second.length())
                : (first + one.getClass()).compareTo(second + other.getClass());
        return order < 0 ? other : one;
    }
}
