package io.evenkeel.internal.parquet;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.internal.column.columnindex.ColumnIndex;
import org.apache.parquet.schema.ColumnOrder.ColumnOrderName;
import org.apache.parquet.schema.MessageType;

/**
 * Puts compressed pages together to a Parquet file. The result equals that of the library's {@code ParquetFileWriter}, which
 * on first use initializes a thousand classes, a JSON mapper and the logging system. Field ids are those of parquet.thrift.
 * Confined to one thread.
 *
 * <pre>
 * file:       "PAR1", row group ..., column index ..., offset index ..., footer, its length in 4 bytes, "PAR1"
 * row group:  for each column: header, page, header, page, ...
 * </pre>
 */
final class FileAssembler {

    private record RowGroup(int ordinal, long rows, List<WrittenChunk> chunks) {}

    private final OutputStream target;
    private final MessageType schema;
    private final CompressionCodec codec;
    private final ThriftWriter out = new ThriftWriter();
    private final List<RowGroup> groups = new ArrayList<>();
    private final List<WrittenChunk> chunks = new ArrayList<>();
    private int groupedChunks;
    private long position;

    /** Starts a file. The caller closes the stream. */
    FileAssembler(OutputStream target, MessageType schema, CompressionCodec codec) throws IOException {
        this.target = target;
        this.schema = schema;
        this.codec = codec;
        writeInt(FooterParser.MAGIC);
    }

    private void writeInt(int value) throws IOException {
        target.write(ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(value)
                .array());
        position += Integer.BYTES;
    }

    private WrittenChunk.Extent writeStruct(Runnable fields) throws IOException {
        WrittenChunk.Extent extent = new WrittenChunk.Extent(position, out.writeTo(target, fields));
        position += extent.length();
        return extent;
    }

    /** Writes the next column of a row group: its dictionary, if any, and at least one data page. */
    void writeChunk(ColumnDescriptor column, List<CompressedPage> pages) throws IOException {
        WrittenChunk chunk = new WrittenChunk(column, position);
        for (CompressedPage page : pages) {
            ByteBuffer bytes = page.bytes();
            CRC32 checksum = new CRC32();
            checksum.update(bytes.duplicate());
            chunk.add(
                    page,
                    writeStruct(() -> page.writeHeader(out, (int) checksum.getValue()))
                            .length());
            int start = bytes.arrayOffset() + bytes.position();
            target.write(bytes.array(), start, bytes.remaining());
            position += bytes.remaining();
        }
        chunks.add(chunk);
    }

    /** Ends a row group after its last column. */
    void endRowGroup(long rows) {
        groups.add(new RowGroup(groups.size(), rows, List.copyOf(chunks.subList(groupedChunks, chunks.size()))));
        groupedChunks = chunks.size();
    }

    /** Writes the page indexes and the footer. */
    void finish(Map<String, String> metadata) throws IOException {
        for (WrittenChunk chunk : chunks) {
            ColumnIndex index = chunk.pageBounds();
            chunk.columnIndex = index == null ? null : writeStruct(() -> WrittenChunk.writeColumnIndex(out, index));
        }
        for (WrittenChunk chunk : chunks) {
            chunk.offsetIndex = writeStruct(() -> chunk.writeOffsetIndex(out));
        }
        writeInt(writeStruct(() -> writeFooter(metadata)).length());
        writeInt(FooterParser.MAGIC);
    }

    private void writeFooter(Map<String, String> metadata) {
        out.i32(1, 1); // the version of the format
        new SchemaWriter(out).write(FooterParser.SCHEMA, schema);
        out.i64(3, groups.stream().mapToLong(RowGroup::rows).sum());
        out.structs(FooterParser.ROW_GROUPS, groups, this::writeRowGroup);
        if (!metadata.isEmpty()) {
            out.structs(FooterParser.METADATA, List.copyOf(metadata.entrySet()), entry -> {
                out.string(FooterParser.KEY, entry.getKey());
                out.string(FooterParser.VALUE, entry.getValue());
            });
        }
        // Readers decide by the writer's name whether to trust the statistics, which this library has computed.
        out.string(FooterParser.CREATED_BY, LibraryVersion.NAME);
        out.structs(7, schema.getColumns(), column -> {
            ColumnOrderName order = column.getPrimitiveType().columnOrder().getColumnOrderName();
            out.emptyStruct(order.name().equals("IEEE_754_TOTAL_ORDER") ? 2 : 1); // older libraries lack the constant
        });
    }

    private void writeRowGroup(RowGroup group) {
        out.structs(FooterParser.CHUNKS, group.chunks(), chunk -> chunk.write(out, codec));
        out.i64(2, group.chunks().stream().mapToLong(WrittenChunk::plainBytes).sum());
        out.i64(FooterParser.ROWS, group.rows());
        out.i64(5, group.chunks().get(0).start());
        out.i64(
                6,
                group.chunks().stream().mapToLong(WrittenChunk::compressedBytes).sum());
        if (group.ordinal() <= Short.MAX_VALUE) {
            out.i16(7, (short) group.ordinal());
        }
    }
}
