package io.evenkeel.internal.skew.diagnosis.plan;

import java.util.List;

/**
 * Files that a stage writes.
 *
 * @param path empty if the plan lacks it
 * @param partitionColumns a directory for each of their values
 * @param files how many; 0 if the log lacks it
 */
public record FileWrite(String path, List<String> partitionColumns, long files, long bytes) {

    /** Copies the columns. */
    public FileWrite {
        partitionColumns = List.copyOf(partitionColumns);
    }
}
