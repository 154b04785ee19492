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
     * any other directory that may have data files of a Delta table, and the log or metadata of all of them.
     *
     * @param output an absolute path, which need not exist
     */
    static void rejectOutput(FilePath output) throws IOException {
        IcebergTables.rejectData(output);
        rejectPartition(output);
        for (FilePath alias : PathAliases.of(output)) {
            rejectLog(alias, output);
        }
        for (FilePath table : TableDirectories.possibleDeltaTables(output)) {
            if (StreamSinkOutputs.hasLog(table, TableDirectories.DELTA_LOG)) {
                throw new EngineException(
                        ErrorCode.INVALID_ARGUMENT,
                        "the output " + output + " is inside the Delta Lake table " + table
                                + ", which only its own writer may change");
            }
        }
    }

    /** Rejects an output at or below a directory that lists the files of a table. */
    private static void rejectLog(FilePath directory, FilePath output) throws IOException {
        Optional<FilePath> table = directory.parent();
        if (table.isEmpty()) {
            return;
        }
        if (InputListing.LOG_NAMES.contains(directory.name()) || IcebergTables.isMetadata(directory)) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT,
                    "the output " + output + " would change " + directory.name() + ", the log of the table "
                            + table.get() + ", which only its own writer may change");
        }
        rejectLog(table.get(), output);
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
