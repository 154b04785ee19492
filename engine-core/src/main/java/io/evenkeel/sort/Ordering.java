package io.evenkeel.sort;

import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.SqlOrder;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An order of rows by one or more fields, like SQL's {@code ORDER BY}. Example:
 * {@code ascending(Sale::country).then(descending(Sale::amount).nullsFirst())}.
 *
 * <p>A field is compared by its natural order. Pairs, records and lists that are not {@link Comparable} are compared by
 * their components. As in Spark, null is the smallest value unless {@link #nullsFirst} or {@link #nullsLast} is called.
 *
 * <p>As in SQL, {@code -0.0} ties with {@code 0.0}, and times with an offset or a zone are compared as instants.
 *
 * <p>An ordering can be passed wherever a comparator is expected. {@code orderBy} and windows extract its fields once
 * per row and compare them in binary form. Other sorts do so for fields that need no computation, of an ordering or any
 * comparator. Immutable.
 *
 * @param <T> the row type
 */
public final class Ordering<T> implements SerializableComparator<T> {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // an immutable list is serializable
    private final List<SortField<T>> fields;

    /**
     * One field of an ordering.
     *
     * @param nullsFirst whether nulls precede all other values, whatever the direction
     */
    public record SortField<T>(SerializableFunction<? super T, ?> function, boolean isDescending, boolean nullsFirst)
            implements Serializable {}

    private Ordering(List<SortField<T>> fields) {
        this.fields = List.copyOf(fields);
    }

    /** Returns the ascending order of a field, with nulls first. */
    public static <T> Ordering<T> ascending(SerializableFunction<? super T, ?> field) {
        return new Ordering<>(List.of(new SortField<T>(field, false, true)));
    }

    /** Returns the descending order of a field, with nulls last. */
    public static <T> Ordering<T> descending(SerializableFunction<? super T, ?> field) {
        return new Ordering<>(List.of(new SortField<T>(field, true, false)));
    }

    /** Returns this ordering with the nulls of its last field before all other values. */
    public Ordering<T> nullsFirst() {
        return withNulls(true);
    }

    /** Returns this ordering with the nulls of its last field after all other values. */
    public Ordering<T> nullsLast() {
        return withNulls(false);
    }

    private Ordering<T> withNulls(boolean first) {
        List<SortField<T>> changed = new ArrayList<>(fields);
        SortField<T> last = changed.remove(changed.size() - 1);
        changed.add(new SortField<>(last.function(), last.isDescending(), first));
        return new Ordering<>(changed);
    }

    /** Returns an ordering that breaks the ties of this one with another. */
    public Ordering<T> then(Ordering<? super T> next) {
        List<SortField<T>> all = new ArrayList<>(fields);
        for (SortField<? super T> field : next.fields) {
            all.add(new SortField<T>(field.function(), field.isDescending(), field.nullsFirst()));
        }
        return new Ordering<>(all);
    }

    /** Returns the opposite order, in which nulls are also at the other end. */
    @Override
    public Ordering<T> reversed() {
        return new Ordering<>(fields.stream()
                .map(field -> new SortField<T>(field.function(), !field.isDescending(), !field.nullsFirst()))
                .toList());
    }

    @Override
    public SerializableComparator<T> thenComparing(Comparator<? super T> other) {
        return other instanceof Ordering<? super T> next
                ? then(next)
                : SerializableComparator.super.thenComparing(other);
    }

    /** Returns the fields, the most significant first. */
    public List<SortField<T>> fields() {
        return fields;
    }

    @Override
    public int compare(T left, T right) {
        try {
            for (SortField<T> field : fields) {
                int order = KeyOrder.compare(
                        SqlOrder.of(field.function().apply(left)),
                        SqlOrder.of(field.function().apply(right)),
                        field.isDescending(),
                        field.nullsFirst());
                if (order != 0) {
                    return order;
                }
            }
            return 0;
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("the function of a sort field failed", e);
        }
    }
}
