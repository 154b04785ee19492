package io.evenkeel.internal.parquet;

import io.evenkeel.error.Closing;
import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.format.file.RowWriter;
import io.evenkeel.internal.format.file.SelectedRows;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.parquet.ParquetCompression;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.schema.MessageType;

/**
 * Writes records to one Parquet file. It encodes the pages, and a {@link FileAssembler} writes them with their headers, the page
 * indexes and the footer. Confined to the task's thread.
 */
final class ParquetRowWriter<R> implements RowWriter<R> {
    private static final int MAX_ROWS_BETWEEN_CHECKS = 1 << 10;

    /**
     * The limit for the open pages of all columns together, in which a value takes several times its encoded length.
     */
    private static final int MAX_OPEN_VALUES = 1 << 19;

    /** Fewer values would take less memory than the header and statistics of their page. */
    private static final int MIN_PAGE_ROWS = 1 << 9;

    private final OutputStream output;
    private final int pageRows;
    private final FileAssembler file;
    private final RecordWriting fields;
    private final WriteTypes types;
    private final PageCompressor compressor;
    private final long rowGroupBytes;
    private final List<ColumnDescriptor> columns;
    private final List<ChunkWriter> chunks = new ArrayList<>();

    private long rows;
    private long rowGroupStart;

    /** The row count at which the sizes of the pages and the row group are checked next. */
    private long nextCheck = 1;

    private ParquetRowWriter(
            RecordWriting fields,
            WriteTypes types,
            ParquetCompression compression,
            long rowGroupBytes,
            OutputStream output)
            throws IOException {
        MessageType schema =
                new MessageType(fields.column().getName(), fields.column().getFields());
        this.output = output;
        this.fields = fields;
        this.types = types;
        this.compressor = new PageCompressor(
                switch (compression) {
                    case NONE -> CompressionCodec.UNCOMPRESSED;
                    case SNAPPY -> CompressionCodec.SNAPPY;
                    case ZSTD -> CompressionCodec.ZSTD;
                    case GZIP -> CompressionCodec.GZIP;
                });
        this.rowGroupBytes = rowGroupBytes;
        this.columns = schema.getColumns();
        this.pageRows = Math.max(MIN_PAGE_ROWS, Math.min(ChunkWriter.PAGE_ROWS, MAX_OPEN_VALUES / columns.size()));

        this.file = new FileAssembler(output, schema, compressor.codec());
        fields.addChunks(chunks);
    }

    static <R> ParquetRowWriter<R> open(
            RecordWriting columns,
            WriteTypes types,
            ParquetCompression compression,
            long rowGroupBytes,
            OutputStream output)
            throws IOException {
        try {
            return new ParquetRowWriter<>(columns, types, compression, rowGroupBytes, output);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, output);
            throw e;
        }
    }

    @Override
    public void write(R row) throws IOException {
        if (row == null) {
            throw refused(rows, "it is null, and a Parquet row must be a record");
        }
        try {
            fields.write(row, 0, 0, 0);
        } catch (BadValueException e) {
            throw refused(rows, e.reason());
        }
        if (++rows == nextCheck) {
            checkSizes();
        }
    }

    @Override
    public void writeAll(SelectedRows batch) throws IOException, FailedRowException {
        if (!batch.has(fields.properties().get(0))) {
            RowWriter.super.writeAll(batch);
            return;
        }
        int maxRows = Batch.rowsAtATime(1 + batch.maxRowBytes());
        for (int from = 0; from < batch.size(); ) {
            int count = (int) Math.min(Math.min(maxRows, batch.size() - from), nextCheck - rows);
            writeSlice(batch.slice(from, from + count));
            from += count;
            rows += count;
            if (rows == nextCheck || count == maxRows) {
                checkSizes();
            }
        }
    }

    private void writeSlice(SelectedRows slice) throws FailedRowException {
        try {
            fields.writeFields(slice, Levels.ofRows(slice.size()));
        } catch (BadValueException e) {
            // The file is discarded, so the rows can be written again to find the first one that is refused.
            for (int row = 0; row < slice.size(); row++) {
                try {
                    fields.write(slice.row(row), 0, 0, 0);
                } catch (BadValueException first) {
                    throw slice.failed(row, refused(rows + row, first.reason()));
                }
            }
            throw e;
        }
    }

    private static EngineException refused(long row, String reason) {
        return new EngineException(ErrorCode.INVALID_ARGUMENT, "row " + row + " of the partition: " + reason);
    }

    /** Ends the pages and the row group that are full. The next check is halfway to the next limit, going by the rows so far. */
    private void checkSizes() throws IOException {
        long groupRows = rows - rowGroupStart;
        long bytes = 0;
        for (int i = 0; i < chunks.size(); i++) {
            ChunkWriter chunk = chunks.get(i);
            if (groupRows % pageRows == 0 || chunk.pageBytes() >= ChunkWriter.PAGE_BYTES) {
                chunk.finishPage(columns.get(i), compressor);
            }
            bytes += chunk.bytes();
        }
        long rowBytes = 1 + bytes / groupRows;
        if (bytes >= rowGroupBytes) {
            finishRowGroup();
            bytes = 0;
        }
        long fitting = Math.min(ChunkWriter.PAGE_BYTES, rowGroupBytes - bytes) / 2 / rowBytes;
        long leftInPage = pageRows - (rows - rowGroupStart) % pageRows;
        nextCheck =
                rows + Math.min(leftInPage, Math.max(1, Math.min(fitting, Math.min(rows, MAX_ROWS_BETWEEN_CHECKS))));
    }

    private void finishRowGroup() throws IOException {
        for (int i = 0; i < chunks.size(); i++) {
            chunks.get(i).writeTo(file, columns.get(i), compressor);
        }
        file.endRowGroup(rows - rowGroupStart);
        compressor.recycle();
        rowGroupStart = rows;
    }

    @Override
    public void finish() throws IOException {
        if (rows > rowGroupStart) {
            finishRowGroup();
        }
        file.finish(types.metadata());
        output.flush();
    }

    @Override
    public void close() throws IOException {
        output.close();
    }
}
