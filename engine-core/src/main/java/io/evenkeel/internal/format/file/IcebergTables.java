package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.storage.store.FilePath;
import io.evenkeel.internal.storage.store.FileStatus;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;

/** Rejects Apache Iceberg tables as inputs: their data files include replaced and deleted rows. Stateless. */
final class IcebergTables {

    private static final String METADATA = "metadata";

    private IcebergTables() {}

    /** Rejects the root directory of a table, given its entries. */
    static void rejectRoot(FilePath directory, List<FileStatus> entries) throws IOException {
        if (entries.stream().anyMatch(entry -> entry.path().name().equals(METADATA))) {
            rejectIfTable(directory, directory);
        }
    }

    /** Rejects the {@code data} directory of a table and all directories below it. */
    static void rejectData(FilePath directory) throws IOException {
        for (FilePath alias : PathAliases.of(directory)) {
            rejectData(alias, directory);
        }
    }

    /** Rejects an input at or below an absolute path. The object storage layout has hash directories in {@code data}. */
    static void rejectData(FilePath absolute, FilePath input) throws IOException {
        Optional<FilePath> root = absolute.parent();
        if (root.isPresent()) {
            if (absolute.name().equals("data")) {
                rejectIfTable(root.get(), input);
            }
            rejectData(root.get(), input);
        }
    }

    /** Returns whether a path is the {@code metadata} directory of a table. */
    static boolean isMetadata(FilePath directory) throws IOException {
        return directory.name().equals(METADATA) && hasTableMetadata(directory);
    }

    private static void rejectIfTable(FilePath root, FilePath input) throws IOException {
        if (hasTableMetadata(root.resolve(METADATA))) {
            throw new EngineException(
                    ErrorCode.INPUT_UNREADABLE,
                    input + " belongs to the Apache Iceberg table " + root
                            + ", which has files with replaced or deleted rows. Read the table with"
                            + " IcebergTables.read(…)"
                            + " and write it with IcebergTables.write(…), of the module evenkeel-io-iceberg");
        }
    }

    private static boolean hasTableMetadata(FilePath metadata) throws IOException {
        try {
            return metadata.store()
                            .look(metadata)
                            .filter(FileStatus::isDirectory)
                            .isPresent()
                    && !metadata.store()
                            .list(metadata, name -> name.matches(".+\\.metadata\\.json(\\.gz)?"))
                            .isEmpty();
        } catch (AccessDeniedException e) {
            return false; // reading an input must not need permissions outside of it
        }
    }
}
