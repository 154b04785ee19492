package io.evenkeel.internal.record;

import io.evenkeel.record.Schema;
import java.util.List;

/** Like a {@link RowProducer}, but each of its rows has one of several schemas. */
public interface MixedRowProducer {

    /** Returns the schemas that a row can have. */
    List<Schema> schemas();
}
