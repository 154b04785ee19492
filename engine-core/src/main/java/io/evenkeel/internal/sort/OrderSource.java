package io.evenkeel.internal.sort;

import io.evenkeel.internal.vector.Batch;

/**
 * Chooses how a {@link Sorter} compares keys, which may depend on the keys that it gets. All choices store keys in the
 * same type, and each agrees with the previous one on the earlier keys.
 */
public interface OrderSource {

    /** Returns the order for the keys so far. It is the same object until the choice changes. */
    SortOrder current();

    /** Extends the choice to more keys. */
    void observe(Batch keys);
}
