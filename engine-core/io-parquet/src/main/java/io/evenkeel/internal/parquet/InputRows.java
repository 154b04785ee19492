package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.Findings;
import io.evenkeel.internal.format.file.SplitPlan;
import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.format.text.PrunedFiles;
import io.evenkeel.internal.record.Property;
import io.evenkeel.internal.record.RecordColumns;
import io.evenkeel.internal.record.RowClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;

/**
 * The scan plan of an input: the row groups that may contain matching rows, assigned to partitions. Immutable; stays on
 * the driver.
 *
 * @param shape the row representation
 * @param files all files of the input
 * @param findings a description of the files and of the pruning
 * @param columnBytes the compressed size in these row groups of each top-level column that the shape reads
 * @param withoutNulls the properties of the rows that are never null
 */
record InputRows<R>(
        RowShape<R> shape,
        PrunedFiles files,
        List<ParquetSource.Split> splits,
        String findings,
        Map<String, Long> columnBytes,
        Set<String> withoutNulls) {

    /** A row group and the size of the columns that are read from it. */
    private record Sized(RowGroups group, long bytes) {}

    /** Copies the collections. */
    InputRows {
        columnBytes = Map.copyOf(columnBytes);
        splits = List.copyOf(splits);
        withoutNulls = Set.copyOf(withoutNulls);
    }

    /**
     * Lists an input and reads the footers of the files that remain after partition pruning.
     *
     * @param shape chooses the row representation from the footers
     * @param where the pushed-down predicate
     */
    static <R> InputRows<R> of(
            String input,
            Function<Footers, RowShape<R>> shape,
            Optional<ConditionNode> where,
            int minPartitions,
            long minSplitBytes,
            long maxSplitBytes) {
        PrunedFiles wanted = PrunedFiles.of(input, where);
        Footers footers = Footers.of(wanted, where.isPresent());
        List<Footer> files = footers.read();
        RowShape<R> known = shape.apply(footers);
        if (where.isPresent()) {
            FilteredShape<R> filtered = new FilteredShape<>(known, where.get());
            filtered.requireColumns(footers);
            known = filtered;
        }
        List<Sized> groups = new ArrayList<>();
        Map<String, Long> columnBytes = new HashMap<>();
        int all = 0;
        for (Footer file : files) {
            GroupType projection = ParquetSource.reading(file.file(), file.columns(), file.metadata(), known)
                    .projection();
            all += file.rowGroups().size();
            for (int i = 0; i < file.rowGroups().size(); i++) {
                BlockMetaData block = file.rowGroups().get(i);
                if (!(known instanceof FilteredShape<R> filtered) || mayBeWanted(filtered, file, block)) {
                    groups.add(new Sized(
                            new RowGroups(file.file(), i, i + 1, block.getRowCount()),
                            addBytes(file.file(), block, projection, columnBytes)));
                }
            }
        }
        Findings findings = new Findings();
        files.forEach(file -> findings.add(file.file().file(), file.words(), true));
        String skippedGroups = " and " + (all - groups.size()) + " of " + all + " row groups of the others";
        return new InputRows<>(
                known,
                wanted,
                SplitPlan.pack(
                                groups,
                                group -> group.bytes() + SplitPlan.OPEN_BYTES,
                                minPartitions,
                                minSplitBytes,
                                maxSplitBytes)
                        .stream()
                        .map(InputRows::split)
                        .toList(),
                findings.line() + wanted.findings(skippedGroups),
                columnBytes,
                known.unfiltered() instanceof RowShape.OfRecords<R> records
                        ? withoutNulls(records.rows(), files)
                        : Set.of());
    }

    private static Set<String> withoutNulls(RowClass rows, List<Footer> files) {
        List<Property> properties = rows.properties();
        Set<String> names = properties.stream().map(Property::name).collect(Collectors.toCollection(HashSet::new));
        for (Footer file : files) {
            List<String> columns = file.names();
            Set<String> complete = file.columnsWithoutNulls();
            int[] places = RecordColumns.of(rows).findPresent(columns);
            for (int i = 0; i < places.length; i++) {
                if (places[i] < 0 || !complete.contains(columns.get(places[i]))) {
                    names.remove(properties.get(i).name());
                }
            }
        }
        return names;
    }

    static boolean mayBeWanted(FilteredShape<?> rows, Footer file, BlockMetaData group) {
        try {
            FileCondition condition = rows.conditionFor(file.columns(), file.path());
            return !file.metadata().hasUsableStatistics(file.columns(), condition.columns())
                    || condition.admits(condition.chunks(group), chunk -> ColumnBounds.of(chunk, file.createdBy()));
        } catch (BadValueException e) {
            throw OpenFile.failed(file.file(), "the predicate", e);
        }
    }

    /** Adds the sizes of the chunks that are read to those of their columns, and returns their sum. */
    private static long addBytes(
            FilePiece file, BlockMetaData block, GroupType projection, Map<String, Long> columnBytes) {
        Set<List<String>> read = new HashSet<>();
        new MessageType("read", projection.getFields()).getPaths().forEach(path -> read.add(List.of(path)));
        long bytes = 0;
        for (ColumnChunkMetaData chunk : block.getColumns()) {
            if (read.contains(List.of(chunk.getPath().toArray()))) {
                long size = bytesOf(file, chunk);
                columnBytes.merge(chunk.getPath().toArray()[0], size, Long::sum);
                bytes += size;
            }
        }
        return bytes;
    }

    private static long bytesOf(FilePiece file, ColumnChunkMetaData chunk) {
        try {
            return chunk.getTotalSize();
        } catch (RuntimeException e) {
            throw OpenFile.failed(file, "column " + chunk.getPath().toDotString(), e); // It is encrypted.
        }
    }

    /** Returns a split in which adjacent row groups of a file are merged. */
    private static ParquetSource.Split split(List<Sized> groups) {
        List<RowGroups> parts = new ArrayList<>();
        groups.forEach(sized -> add(sized.group(), parts));
        return new ParquetSource.Split(parts);
    }

    private static void add(RowGroups next, List<RowGroups> open) {
        RowGroups last = open.isEmpty() ? null : open.get(open.size() - 1);
        if (last != null && last.file().equals(next.file()) && last.end() == next.first()) {
            open.set(open.size() - 1, new RowGroups(last.file(), last.first(), next.end(), last.rows() + next.rows()));
        } else {
            open.add(next);
        }
    }
}
