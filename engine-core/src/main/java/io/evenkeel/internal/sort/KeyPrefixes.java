package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.record.Pair;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maps sort keys to the {@link ObjectPrefix} of their first field, such that a smaller prefix means an earlier key.
 * Confined to one thread.
 */
public final class KeyPrefixes {
    private final boolean isComposite;
    private final long flipped;
    private final long ofNull;

    /** The class of the first field that was not null. Prefixes of different classes cannot be compared. */
    private @Nullable Class<?> type;

    public KeyPrefixes(KeyOrder order) {
        KeyOrder.Direction direction = order.fields().get(0);
        this.isComposite = order.fields().size() > 1;
        this.flipped = direction.isDescending() ? -1 : 0;
        this.ofNull = direction.nullsFirst() ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    /** Stores the prefix of a key. Returns false if it has none that can be compared with the earlier ones. */
    public boolean store(@Nullable Object key, long[] into, int index) {
        Object field = isComposite ? ((Pair<?, ?>) Objects.requireNonNull(key)).key() : key;
        if (field == null) {
            into[index] = ofNull;
            return true;
        }
        if (type == null) {
            type = field.getClass();
        }
        if (field.getClass() != type || !ObjectPrefix.exists(field)) {
            return false;
        }
        into[index] = ObjectPrefix.of(field) ^ flipped;
        return true;
    }
}
