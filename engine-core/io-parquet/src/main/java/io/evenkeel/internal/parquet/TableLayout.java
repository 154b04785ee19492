package io.evenkeel.internal.parquet;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table's assignment of rows to partitions and directories. Serialized with the tasks; thread-safe. */
public interface TableLayout extends Serializable {

    /** Returns the ids of the columns that the partition is derived from; empty for an unpartitioned table. */
    List<Integer> sourceIds();

    /** Returns one value of a partition, given the non-null stored value of its source. */
    @Nullable
    Object partitionValue(int index, Object source);

    /** Returns the location of a new file. */
    String location(List<@Nullable Object> partition, String fileName);
}
