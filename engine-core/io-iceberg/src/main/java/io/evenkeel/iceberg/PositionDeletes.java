package io.evenkeel.iceberg;

import io.evenkeel.internal.format.predicate.ConditionNode;
import io.evenkeel.internal.iceberg.StoreFileIO;
import io.evenkeel.internal.parquet.DataFileFormat;
import io.evenkeel.internal.parquet.DataFileWriter;
import io.evenkeel.internal.parquet.PositionedRows;
import io.evenkeel.internal.parquet.SeekableFile;
import io.evenkeel.internal.parquet.TableFile;
import io.evenkeel.internal.parquet.TableFiles;
import io.evenkeel.internal.parquet.TableRows;
import io.evenkeel.internal.parquet.TableSchema;
import io.evenkeel.internal.parquet.TableStorage;
import io.evenkeel.internal.parquet.WrittenFile;
import io.evenkeel.internal.record.RowClass;
import io.evenkeel.parquet.ParquetCompression;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.deletes.BaseDVFileWriter;
import org.apache.iceberg.deletes.PositionDeleteIndex;
import org.apache.iceberg.io.OutputFile;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A position delete file, or a deletion vector in a Puffin file. Immutable.
 *
 * @param offset where the deletion vector starts; -1 for a position delete file
 * @param length the size of the deletion vector
 */
record PositionDeletes(String location, long fileSize, long count, long offset, long length) implements Serializable {

    private static final TableSchema COLUMNS =
            IcebergTypes.schema(new Schema(MetadataColumns.DELETE_FILE_PATH, MetadataColumns.DELETE_FILE_POS));

    /** A row of a position delete file. */
    record Entry(String filePath, long pos) {}

    static PositionDeletes of(DeleteFile file) {
        boolean isVector = file.format() == FileFormat.PUFFIN;
        return new PositionDeletes(
                file.location(),
                file.fileSizeInBytes(),
                file.recordCount(),
                isVector ? file.contentOffset() : -1,
                isVector ? file.contentSizeInBytes() : 0);
    }

    /** Writes the deleted positions of one data file, to a location without a suffix. */
    static PositionDeletes write(String dataFile, BitSet deleted, String location, boolean asVector)
            throws IOException {
        if (asVector) {
            Supplier<OutputFile> files = () -> new StoreFileIO().newOutputFile(location + ".puffin");
            @SuppressWarnings("deprecation") // the other constructors need the table, which tasks do not have
            BaseDVFileWriter writer = new BaseDVFileWriter(files, unused -> null);
            try (writer) {
                deleted.stream()
                        .forEach(position -> writer.delete(dataFile, position, PartitionSpec.unpartitioned(), null));
            }
            return of(writer.result().deleteFiles().get(0));
        }
        DataFileFormat format = new DataFileFormat(
                COLUMNS, RowClass.of(Entry.class), Set.of(), ParquetCompression.ZSTD, Long.MAX_VALUE);
        try (DataFileWriter writer = TableFiles.create(format, location + ".parquet")) {
            for (int position = deleted.nextSetBit(0); position >= 0; position = deleted.nextSetBit(position + 1)) {
                writer.write(new Entry(dataFile, position));
            }
            WrittenFile file = writer.finish(List.of());
            return new PositionDeletes(file.location(), file.size(), file.rows(), -1, 0);
        }
    }

    /** Describes it to the library as the deletes of one data file. */
    FileMetadata.Builder describe(PartitionSpec spec, String dataFile) {
        FileMetadata.Builder file = FileMetadata.deleteFileBuilder(spec)
                .ofPositionDeletes()
                .withPath(location)
                .withFileSizeInBytes(fileSize)
                .withReferencedDataFile(dataFile);
        if (offset >= 0) {
            return file.withFormat(FileFormat.PUFFIN)
                    .withRecordCount(count)
                    .withContentOffset(offset)
                    .withContentSizeInBytes(length);
        }
        // Older readers find the data file by these bounds.
        Map<Integer, ByteBuffer> bounds = Map.of(
                MetadataColumns.DELETE_FILE_PATH.fieldId(), Conversions.toByteBuffer(Types.StringType.get(), dataFile));
        return file.withFormat(FileFormat.PARQUET)
                .withMetrics(new Metrics(count, null, null, null, null, bounds, bounds));
    }

    /** Sets the positions that it deletes in a data file. */
    void mark(String dataFile, BitSet deleted) throws IOException {
        if (offset >= 0) {
            try (SeekableFile file = TableStorage.open(location)) {
                file.seek(offset);
                PositionDeleteIndex.deserialize(
                                file.readNBytes(Math.toIntExact(length)),
                                describe(PartitionSpec.unpartitioned(), dataFile)
                                        .build())
                        .forEach(position -> deleted.set(Math.toIntExact(position)));
            }
            return;
        }
        TableRows positions = TableRows.lists(COLUMNS, List.of(MetadataColumns.DELETE_FILE_POS.name()))
                .withWhere(ConditionNode.equal(MetadataColumns.DELETE_FILE_PATH.name(), dataFile));
        try (PositionedRows rows = TableFiles.scan(positions, TableFile.of(location))) {
            for (List<@Nullable Object> row = rows.next(); row != null; row = rows.next()) {
                deleted.set(Math.toIntExact((Long) Objects.requireNonNull(row.get(0))));
            }
        }
    }
}
