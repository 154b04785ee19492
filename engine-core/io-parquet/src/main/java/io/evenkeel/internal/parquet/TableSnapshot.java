package io.evenkeel.internal.parquet;

import java.util.List;

/**
 * One version of a table, as its format's library represents it. Confined to one thread; the caller that opens it
 * closes it.
 */
public interface TableSnapshot extends AutoCloseable {

    /** Returns the format and name of the table, for plans and messages. */
    String describe();

    /** Returns the root directory. */
    String location();

    /** Returns when it was committed, in milliseconds since the epoch; 0 for a table without commits. */
    long commitMillis();

    /** Returns the number that identifies it among the versions of the table; -1 for a table without commits. */
    long version();

    TableSchema schema();

    /**
     * Returns the data files that may have rows of a scan, in an order that depends only on the snapshot.
     *
     * @throws EngineException naming a feature of a file that is not supported
     */
    List<TableFile> files(TableRows rows);

    /** Returns the version and the pruning in one line, for {@code explain()}. */
    String findings(int filesRead);

    @Override
    void close();
}
