package io.evenkeel.iceberg;

import io.evenkeel.broadcast.Broadcast;
import io.evenkeel.dataset.Dataset;
import io.evenkeel.dataset.EngineSession;
import io.evenkeel.dataset.KeyedDataset;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableScan;
import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Table;
import org.apache.iceberg.io.LocationProvider;
import org.apache.iceberg.util.ContentFileUtil;

/**
 * The jobs that delete rows of a table by position. They find the rows, group their positions by data file, and write
 * one position delete file or deletion vector for each, which includes the file's earlier position deletes. Immutable.
 */
final class RowDeletion {

    private final EngineSession session;

    /** A data file that may have rows to delete. */
    record Candidate(FileScanTask task, TableFile file) {}

    /**
     * The delete files to commit.
     *
     * @param merged earlier ones that the new ones replace
     */
    record Result(List<DeleteFile> added, List<DeleteFile> merged) {}

    /** The deletes that a task has written for the candidate at an index. */
    record Written(int file, PositionDeletes deletes) {}

    RowDeletion(EngineSession session) {
        this.session = session;
    }

    /** Returns a key that several rows of new files have. */
    Optional<Object> duplicateKey(TableRows keys, List<WrittenFile> files) {
        return newKeys(keys, files).reduceByKey(Long::sum).filter(counted -> counted.value() > 1).take(1).stream()
                .map(Pair::key)
                .findFirst();
    }

    /** Deletes the rows that have the key of a row in the new files. */
    Result deleteByKey(
            Table table, TableRows keys, List<Candidate> candidates, List<WrittenFile> files, List<String> locations) {
        Dataset<Long> positions = positions(
                        keys, candidates.stream().map(Candidate::file).toList())
                .mapToPair(row -> Pair.of(row.key(), row.position()))
                .semiJoin(newKeys(keys, files))
                .values();
        return delete(table, candidates, positions, locations);
    }

    /** Deletes the rows that a scan returns. */
    Result deleteAll(Table table, TableRows rows, List<Candidate> candidates, List<String> locations) {
        List<TableFile> files = candidates.stream().map(Candidate::file).toList();
        return delete(table, candidates, positions(rows, files).map(KeySource.KeyedPosition::position), locations);
    }

    private KeyedDataset<Object, Long> newKeys(TableRows keys, List<WrittenFile> files) {
        return positions(
                        keys,
                        files.stream()
                                .map(file -> new TableFile(file.location(), file.size(), Map.of(), null, true))
                                .toList())
                .mapToPair(row -> Pair.of(row.key(), 1L));
    }

    private Dataset<KeySource.KeyedPosition> positions(TableRows rows, List<TableFile> files) {
        return session.read(new KeySource(rows, files, new TableScan(session).splits(files)));
    }

    private Result delete(Table table, List<Candidate> candidates, Dataset<Long> positions, List<String> locations) {
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        if (candidates.isEmpty()) {
            return result;
        }
        Broadcast<List<Target>> targets = session.broadcast(candidates.stream()
                .map(candidate -> Target.of(table, candidate))
                .collect(Collectors.toCollection(ArrayList::new)));
        try {
            positions
                    .mapToPair(position -> Pair.of(KeySource.file(position), KeySource.row(position)))
                    .groupByKey()
                    .writeGroups(
                            "saveRecords", null, writer(targets, IcebergSnapshot.formatVersion(table) >= 3), part -> {
                                for (Written written : part) {
                                    locations.add(written.deletes().location());
                                    add(candidates.get(written.file()).task(), written.deletes(), result);
                                }
                            });
        } finally {
            targets.destroy();
        }
        return result;
    }

    private static void add(FileScanTask task, PositionDeletes deletes, Result result) {
        result.added()
                .add(deletes.describe(task.spec(), task.file().location())
                        .withPartition(task.file().partition())
                        .build());
        task.deletes().stream().filter(ContentFileUtil::isFileScoped).forEach(result.merged()::add);
    }

    private static PartitionAction<Pair<Integer, Iterable<Integer>>, List<Written>> writer(
            Broadcast<List<Target>> targets, boolean asVectors) {
        return PartitionAction.ofAnyPartitions((groups, context) -> {
            List<Written> written = new ArrayList<>();
            try {
                groups.forEachRemaining(group -> written.add(new Written(
                        group.key(), targets.value().get(group.key()).write(group.value(), asVectors))));
            } catch (Exception e) {
                written.forEach(each -> TableStorage.delete(each.deletes().location()));
                throw e;
            }
            return written;
        });
    }

    /**
     * The information that a task needs to write the deletes of a data file.
     *
     * @param prefix the start of the new file's location
     */
    record Target(String dataFile, List<PositionDeletes> earlier, String prefix) implements Serializable {

        static Target of(Table table, Candidate candidate) {
            FileScanTask task = candidate.task();
            LocationProvider locations = table.locationProvider();
            return new Target(
                    task.file().location(),
                    candidate.file().deletes() instanceof IcebergDeletes deletes ? deletes.positions() : List.of(),
                    task.spec().isUnpartitioned()
                            ? locations.newDataLocation("deletes-")
                            : locations.newDataLocation(task.spec(), task.file().partition(), "deletes-"));
        }

        PositionDeletes write(Iterable<Integer> rows, boolean asVector) throws IOException {
            BitSet deleted = new BitSet();
            rows.forEach(deleted::set);
            for (PositionDeletes deletes : earlier) {
                deletes.mark(dataFile, deleted);
            }
            return PositionDeletes.write(dataFile, deleted, prefix + UUID.randomUUID(), asVector);
        }
    }
}
