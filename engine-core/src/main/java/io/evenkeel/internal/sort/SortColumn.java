package io.evenkeel.internal.sort;

import io.evenkeel.internal.codec.KeyOrder;
import io.evenkeel.internal.codec.RowType;

/**
 * A part of a sort key, and the direction of its natural order. Immutable.
 *
 * @param column its first column in a batch of keys
 */
public record SortColumn(RowType type, int column, KeyOrder.Direction direction) {}
