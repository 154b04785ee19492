package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import java.io.IOException;
import java.util.Optional;

/** Rejects outputs inside a table whose log lists its files: the log would not match them afterwards. Stateless. */
final class EnclosingTables {

    private EnclosingTables() {}

    /**
     * Rejects a partition directory of a Delta Lake, Hudi, Iceberg or Spark streaming table, Iceberg's data directory,
     * and any other directory that may have data files of a Delta table.
     *
     * @param output an absolute path, which need not exist
     */
    static void rejectOutput(FilePath output) throws IOException {
        IcebergTables.rejectData(output);
        rejectPartition(output);
        for (FilePath table : TableDirectories.possibleDeltaTables(output)) {
            if (StreamSinkOutputs.hasLog(table, TableDirectories.DELTA_LOG)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the output " + output + " is inside the Delta Lake table " + table
                                + ", which only its own writer may change");
            }
        }
    }

    private static void rejectPartition(FilePath output) throws IOException {
        FilePath directory = output;
        while (PathColumn.of(directory.name()).isPresent()) {
            Optional<FilePath> parent = directory.parent();
            if (parent.isEmpty()) {
                return;
            }
            directory = parent.get();
            for (String log : InputListing.LOG_NAMES) {
                if (StreamSinkOutputs.hasLog(directory, log)) {
                    throw new EngineException(
                            ErrorCode.INVALID_ARGUMENT,
                            "the output " + output + " is a partition of " + directory + ", and " + log
                                    + " is the log of a table that only its own writer may change");
                }
            }
        }
    }
}
