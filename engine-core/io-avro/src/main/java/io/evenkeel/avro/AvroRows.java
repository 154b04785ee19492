package io.evenkeel.avro;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * Which rows are read, and as what. Immutable.
 *
 * @param rowClass the class of records, or the columns of lists and maps
 * @param where a predicate with typed constants
 * @param readerSchema in JSON
 */
record AvroRows(
        RowClass rowClass,
        AvroRows.Form form,
        @Nullable ConditionNode where,
        @Nullable String readerSchema,
        Widening widening)
        implements Serializable {

    /** What a row is. */
    enum Form {
        RECORDS,
        LISTS,
        MAPS
    }
}
