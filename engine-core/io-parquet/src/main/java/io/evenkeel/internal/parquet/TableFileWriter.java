package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.CountedStream;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.record.DecimalTypes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.jspecify.annotations.Nullable;

/** Writes one data file of a table, and takes its statistics from the footer. Confined to one thread. */
final class TableFileWriter implements DataFileWriter {

    private static final long MAX_ROW_GROUP_BYTES = 1 << 25;

    /** A file ends between row groups, so this bounds how far it exceeds the target size. */
    private static final int MIN_ROW_GROUPS = 4;

    private final String location;
    private final TableWriting columns;
    private final CountedStream stream;
    private final RowWriter<Object> writer;
    private boolean isFinished;

    private TableFileWriter(String location, TableWriting columns, CountedStream stream, RowWriter<Object> writer) {
        this.location = location;
        this.columns = columns;
        this.stream = stream;
        this.writer = writer;
    }

    static TableFileWriter create(DataFileFormat format, String location) throws IOException {
        TableWriting columns = new TableWriting();
        RecordWriting row = columns.row(format);
        long rowGroupBytes = Math.min(MAX_ROW_GROUP_BYTES, format.targetBytes() / MIN_ROW_GROUPS);
        CountedStream stream = TableStorage.create(location);
        try {
            WriteTypes types = new WriteTypes(false, DecimalTypes.NONE);
            return new TableFileWriter(
                    location,
                    columns,
                    stream,
                    ParquetRowWriter.open(row, types, format.compression(), rowGroupBytes, stream));
        } catch (IOException | RuntimeException | Error e) {
            TableStorage.delete(location);
            throw e;
        }
    }

    @Override
    public void write(Object row) throws IOException {
        writer.write(row);
    }

    @Override
    public long size() {
        return stream.bytes();
    }

    @Override
    public WrittenFile finish(List<@Nullable Object> partition) throws IOException {
        writer.finish();
        writer.close();
        Footer footer = Footer.withBounds(TableParts.piece(location));
        Map<List<String>, List<ColumnChunkMetaData>> chunks = footer.rowGroups().stream()
                .flatMap(group -> group.getColumns().stream())
                .collect(Collectors.groupingBy(chunk -> List.of(chunk.getPath().toArray())));
        List<WrittenFile.Column> statistics = new ArrayList<>();
        columns.leaves().forEach((path, leaf) -> statistics.add(leaf.statistics(chunks.getOrDefault(path, List.of()))));
        isFinished = true;
        return new WrittenFile(
                location,
                footer.file().size(),
                footer.rowGroups().stream()
                        .mapToLong(BlockMetaData::getRowCount)
                        .sum(),
                partition,
                footer.rowGroups().stream().map(BlockMetaData::getStartingPos).toList(),
                statistics);
    }

    @Override
    public void close() throws IOException {
        if (!isFinished) {
            try {
                writer.close();
            } finally {
                TableStorage.delete(location);
            }
        }
    }
}
