package io.evenkeel.internal.record;

import io.evenkeel.record.Groups;
import io.evenkeel.record.Pair;
import org.jspecify.annotations.Nullable;

/** Replaces the {@link Detachable} parts of a row with copies. */
public final class DetachedRows {

    private DetachedRows() {}

    /**
     * Returns a row that is safe to retain: the row itself, or a copy if it is detachable or is a pair or groups that
     * hold a detachable value.
     */
    @SuppressWarnings({"NullAway", "ReferenceEquality"}) // a pair may hold nulls; few values need a copy
    public static @Nullable Object detach(@Nullable Object row) {
        if (row instanceof Detachable detachable) {
            return detachable.detached();
        }
        if (row instanceof Pair<?, ?> pair) {
            Object key = detach(pair.key());
            Object value = detach(pair.value());
            return key == pair.key() && value == pair.value() ? row : new Pair<>(key, value);
        }
        return areGroups(row) ? ((Groups) row).detached() : row;
    }

    /** Returns whether a value holds the rows of a group, which may not fit into memory. */
    public static boolean isGroup(@Nullable Object value) {
        return value instanceof Detachable || areGroups(value);
    }

    private static boolean areGroups(@Nullable Object value) {
        return value instanceof Groups.OfTwo || value instanceof Groups.OfThree || value instanceof Groups.OfFour;
    }
}
