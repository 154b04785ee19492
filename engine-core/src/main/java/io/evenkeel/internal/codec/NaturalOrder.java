package io.evenkeel.internal.codec;

import io.evenkeel.record.Pair;
import io.evenkeel.record.Row;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The natural order of values, in which null is the smallest. A {@link Comparable} defines its own order. Other pairs,
 * records, rows and lists are ordered by their components, and byte arrays by their unsigned bytes. Stateless.
 */
public final class NaturalOrder {

    private NaturalOrder() {}

    /** Returns {@link #nullsFirst}, or its reverse. */
    public static Comparator<Object> of(boolean isDescending) {
        return isDescending ? nullsFirst().reversed() : nullsFirst();
    }

    /** Returns {@link #compare} as a comparator. */
    public static Comparator<Object> nullsFirst() {
        return NaturalOrder::compare;
    }

    /**
     * Compares two values.
     *
     * @throws ClassCastException if they have no common order
     */
    @SuppressWarnings("unchecked") // compareTo checks the class of its argument
    public static int compare(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return Boolean.compare(left != null, right != null);
        } else if (left instanceof LocalDate one && right instanceof LocalDate other) {
            // Casts to Comparable and ChronoLocalDate in turn make threads contend for the class (JDK-8180450).
            return one.compareTo(other);
        } else if (left instanceof LocalDateTime one && right instanceof LocalDateTime other) {
            return one.compareTo(other);
        } else if (left instanceof Pair<?, ?> lefts && right instanceof Pair<?, ?> rights) {
            int order = compare(lefts.key(), rights.key());
            return order != 0 ? order : compare(lefts.value(), rights.value());
        } else if (left instanceof Comparable<?> comparable) {
            return ((Comparable<Object>) comparable).compareTo(right);
        } else if (left instanceof Record && left.getClass() == right.getClass()) {
            return compareRecords(left, right);
        } else if (left instanceof Row lefts && right instanceof Row rights) {
            return compare(lefts.values(), rights.values());
        } else if (left instanceof List<?> lefts && right instanceof List<?> rights) {
            return compareElements(lefts.iterator(), rights.iterator());
        } else if (left instanceof byte[] lefts && right instanceof byte[] rights) {
            return Arrays.compareUnsigned(lefts, rights);
        }
        throw new ClassCastException(left.getClass().getTypeName() + " cannot be compared with "
                + right.getClass().getTypeName()
                + ": only Comparable values, and pairs, records and lists of them, have a natural order");
    }

    /** Reads the fields, as sorts of columns and a record's {@code equals} do. An accessor may return something else. */
    private static int compareRecords(Object left, Object right) {
        for (RecordShape.Component component : RecordShape.of(left.getClass()).components()) {
            int order = compare(component.valueOf(left), component.valueOf(right));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    /** Returns the components by which a record is ordered. */
    static List<@Nullable Object> components(Object record) {
        return RecordShape.of(record.getClass()).components().stream()
                .<@Nullable Object>map(component -> component.valueOf(record))
                .toList();
    }

    private static int compareElements(Iterator<?> left, Iterator<?> right) {
        while (left.hasNext() && right.hasNext()) {
            int order = compare(left.next(), right.next());
            if (order != 0) {
                return order;
            }
        }
        return Boolean.compare(left.hasNext(), right.hasNext());
    }
}
