package io.evenkeel.internal.lambda;

import io.evenkeel.internal.record.TableLayout;
import io.evenkeel.record.Schema;

/**
 * A function of the engine that converts objects to a {@code Row} by reflection. Its code is not analysed, and all that is known is
 * where it finds the columns.
 */
public interface Reflective {
    /** Returns the schema of the results. */
    Schema schema();

    /** Returns where the function finds the columns of that schema, if its argument consists of pairs and {@code Row}s. */
    TableLayout columns();
}
