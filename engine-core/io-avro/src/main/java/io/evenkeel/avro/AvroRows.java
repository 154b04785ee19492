package io.evenkeel.avro;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.record.RowClass;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows to read and their representation. Immutable.
 *
 * @param rowClass the class of records, or the columns of lists and maps
 * @param where a predicate with typed constants
 * @param readerSchema in JSON
 * @param types the common types of the files, by position
 */
record AvroRows(
        RowClass rowClass,
        AvroRows.Form form,
        @Nullable ConditionNode where,
        @Nullable String readerSchema,
        List<CommonType> types)
        implements Serializable {

    /** The representation of a row. */
    enum Form {
        RECORDS,
        LISTS,
        MAPS
    }
}
