package io.evenkeel.internal.skew.spark;

import scala.Product2;

/** Reads the key of a record that is written to a shuffle. Confined to one thread. */
sealed interface KeyReader permits ObjectKeys, ColumnKeys {

    /** Returns a hash that is the same for equal keys on every executor. */
    long hash(Product2<?, ?> record);

    /** Returns the key in human-readable form. */
    String text(Product2<?, ?> record);
}
