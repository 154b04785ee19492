package io.evenkeel.internal.exec.join;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.sort.ObjectPrefix;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The lower or upper bounds of some rows, which are compared in their {@link NaturalOrder}. Integers and times of one class
 * are stored as one or two words. Other values are objects, with an {@link ObjectPrefix} that spares most comparisons
 * their cache misses. Confined to one thread until it is filled; then threads may share it.
 */
final class BoundValues {

    private final boolean[] isPresent;

    /** The first word or the prefix of each value. */
    private final long[] firsts;

    /** The second words; empty until the first value that has one. */
    private long[] seconds = {};

    /** Empty until the first value that is an object. */
    private @Nullable Object[] objects = {};

    /** The class of all values; null if they have several, or no prefixes. */
    private @Nullable Class<?> type;

    private boolean areWords;

    /** Null unless the values are times. */
    private @Nullable LogicalType time;

    BoundValues(int capacity) {
        this.isPresent = new boolean[capacity];
        this.firsts = new long[capacity];
    }

    /** Returns whether {@link #store(RowForm, Vector[], int[], int)} accepts values of a form. */
    static boolean areWords(RowForm form) {
        RowForm value = withoutNull(form);
        return value instanceof RowForm.Column column
                ? column.type() == long.class || column.type() == int.class
                : value instanceof RowForm.Logical && Decision.Related.TIMES.contains(value.valueType());
    }

    private static RowForm withoutNull(RowForm form) {
        return form instanceof RowForm.OrNull nullable ? nullable.form() : form;
    }

    private void useType(@Nullable Class<?> common) {
        if (common != type) {
            type = common;
            time = common != null && Decision.Related.TIMES.contains(common)
                    ? LogicalType.of(common).orElseThrow()
                    : null;
            areWords = time != null || common == Long.class || common == Integer.class;
            seconds = time != null && seconds.length == 0 ? new long[firsts.length] : seconds;
        }
    }

    /** Stores the first rows of some vectors at as many indexes. All values that are read together must have one form. */
    void store(RowForm form, Vector[] columns, int[] indexes, int count) {
        if (withoutNull(form) instanceof RowForm.Logical logical) {
            useType(logical.valueType());
            Positions.scatter(columns[logical.first()].words(count), indexes, count, firsts);
            Positions.scatter(
                    (logical.second() < 0 ? new Vector() : columns[logical.second()]).words(count),
                    indexes,
                    count,
                    seconds);
        } else {
            RowForm.Column integers = (RowForm.Column) withoutNull(form);
            useType(integers.type() == long.class ? Long.class : Integer.class);
            Positions.scatter(columns[integers.number()].words(count), indexes, count, firsts);
        }
        long[] flags = form instanceof RowForm.OrNull nullable ? columns[nullable.number()].words(count) : null;
        for (int row = 0; row < count; row++) {
            isPresent[indexes[row]] = flags == null || flags[row] != 0;
        }
    }

    /** Replaces all values by these. */
    void store(@Nullable Object[] values) {
        useType(ObjectPrefix.commonClass(values.length, index -> values[index]));
        for (int index = 0; index < values.length; index++) {
            set(index, values[index]);
        }
    }

    /** Replaces all values by one. */
    void storeOnly(@Nullable Object value) {
        useType(value == null ? type : ObjectPrefix.exists(value) ? value.getClass() : null);
        set(0, value);
    }

    private void set(int index, @Nullable Object value) {
        isPresent[index] = value != null;
        if (value == null) {
            return;
        } else if (time != null) {
            firsts[index] = time.first(value);
            seconds[index] = time.second(value);
            return;
        }
        firsts[index] = type == null ? 0 : ObjectPrefix.of(value);
        if (!areWords) {
            objects = objects.length == 0 ? new Object[firsts.length] : objects;
            objects[index] = value;
        }
    }

    /** Returns the values at some indexes. */
    BoundValues picked(int[] indexes) {
        BoundValues picked = new BoundValues(indexes.length);
        picked.useType(type);
        picked.objects = new Object[objects.length == 0 ? 0 : indexes.length];
        for (int i = 0; i < indexes.length; i++) {
            picked.isPresent[i] = isPresent[indexes[i]];
            picked.firsts[i] = firsts[indexes[i]];
        }
        Arrays.setAll(picked.seconds, i -> seconds[indexes[i]]);
        Arrays.setAll(picked.objects, i -> objects[indexes[i]]);
        return picked;
    }

    boolean isPresent(int index) {
        return isPresent[index];
    }

    /** Returns a signed number that does not decrease as the values ascend. */
    long prefix(int index) {
        return firsts[index];
    }

    /** Compares a value with one of other bounds. Both must be present. */
    int compare(int index, BoundValues others, int otherIndex) {
        if (type != null && type == others.type) {
            if (firsts[index] != others.firsts[otherIndex]) {
                return firsts[index] < others.firsts[otherIndex] ? -1 : 1;
            } else if (areWords) {
                return time == null ? 0 : Long.compare(seconds[index], others.seconds[otherIndex]);
            }
        }
        return NaturalOrder.compare(value(index), others.value(otherIndex));
    }

    private @Nullable Object value(int index) {
        if (time != null) {
            return time.make(firsts[index], seconds[index]);
        } else if (type == Long.class) {
            return firsts[index];
        } else if (type == Integer.class) {
            return (int) firsts[index];
        }
        return objects[index];
    }
}
