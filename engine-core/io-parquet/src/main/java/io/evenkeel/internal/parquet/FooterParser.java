package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.scan.Slices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.MessageType;

/**
 * Parses the common kind of footer, without encryption, because the library's reader loads a thousand
 * classes on first use. Unusual or corrupt footers and min/max statistics are left to the library. Stateless.
 *
 * <pre>
 * file:  ..., footer, its length in 4 bytes, "PAR1"
 * </pre>
 */
final class FooterParser {

    private static final int TAIL_BYTES = 8;
    static final int MAGIC = 'P' | 'A' << 8 | 'R' << 16 | '1' << 24;

    /** Fields of FileMetaData in parquet.thrift. */
    static final int SCHEMA = 2;

    static final int ROW_GROUPS = 4;
    static final int METADATA = 5;
    static final int CREATED_BY = 6;
    private static final int ENCRYPTION = 8;

    /** Fields of KeyValue. */
    static final int KEY = 1;

    static final int VALUE = 2;

    /** Fields of RowGroup. */
    static final int CHUNKS = 1;

    static final int ROWS = 3;

    /** Fields of ColumnChunk. */
    private static final int OTHER_FILE = 1;

    static final int DETAILS = 3;

    /** Fields of ColumnMetaData. */
    static final int PATH = 3;

    static final int CODEC = 4;
    static final int VALUES = 5;
    static final int PLAIN_BYTES = 6;
    static final int PACKED_BYTES = 7;
    static final int FIRST_PAGE = 9;
    static final int DICTIONARY_PAGE = 11;
    static final int STATISTICS = 12;

    /** Fields of Statistics. */
    static final int NULLS = 3;

    private FooterParser() {}

    /** Returns the footer without statistics, or empty if the library must read it. */
    static Optional<Footer> read(FilePiece file, SeekableInputStream in) {
        try {
            return Optional.of(footer(file, struct(file, in)));
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // the library reads it, or reports why it can't
        }
    }

    /** Reads the FileMetaData of a file. Throws an unchecked exception if it is unusual. */
    static ThriftStruct struct(FilePiece file, SeekableInputStream in) throws IOException {
        PageBytes tail = bytes(in, file.size() - TAIL_BYTES, TAIL_BYTES);
        int length = tail.readInt(Integer.BYTES);
        SchemaParser.requireUsual(tail.readInt(Integer.BYTES) == MAGIC);
        ThriftStruct footer = ThriftStruct.read(bytes(in, file.size() - TAIL_BYTES - length, length));
        SchemaParser.requireUsual(!footer.has(ENCRYPTION));
        return footer;
    }

    static PageBytes bytes(SeekableInputStream in, long start, int length) throws IOException {
        SchemaParser.requireUsual(start >= Integer.BYTES && length > 0);
        byte[] bytes = new byte[length + Slices.SLACK];
        in.seek(start);
        in.readFully(bytes, 0, length);
        return new PageBytes(bytes, 0, length);
    }

    private static Footer footer(FilePiece file, ThriftStruct footer) {
        MessageType columns = SchemaParser.of(footer, SCHEMA);
        List<ColumnDescriptor> leaves = columns.getColumns();
        List<BlockMetaData> groups = new ArrayList<>();
        Set<ColumnChunkMetaData> withoutNulls = new HashSet<>();
        for (int i = 0; i < footer.size(ROW_GROUPS); i++) {
            ThriftStruct group = footer.structAt(ROW_GROUPS, i);
            SchemaParser.requireUsual(group.size(CHUNKS) == leaves.size());
            BlockMetaData block = new BlockMetaData();
            block.setRowCount(group.number(ROWS));
            for (int column = 0; column < leaves.size(); column++) {
                ThriftStruct written = group.structAt(CHUNKS, column);
                ColumnChunkMetaData chunk = chunk(written, leaves.get(column));
                block.addColumn(chunk);
                if (hasNoNulls(written.struct(DETAILS))) {
                    withoutNulls.add(chunk);
                }
            }
            groups.add(block);
        }
        return new Footer(
                file,
                columns,
                List.copyOf(groups),
                Set.copyOf(withoutNulls),
                footer.has(CREATED_BY) ? footer.text(CREATED_BY) : "",
                metadata(footer));
    }

    private static FileMetadata metadata(ThriftStruct footer) {
        Map<String, String> entries = new HashMap<>();
        for (int i = 0; footer.has(METADATA) && i < footer.size(METADATA); i++) {
            ThriftStruct entry = footer.structAt(METADATA, i);
            entries.put(entry.text(KEY), entry.has(VALUE) ? entry.text(VALUE) : "");
        }
        return new FileMetadata(entries);
    }

    private static boolean hasNoNulls(ThriftStruct details) {
        return details.has(STATISTICS)
                && details.struct(STATISTICS).has(NULLS)
                && details.struct(STATISTICS).number(NULLS) == 0;
    }

    private static ColumnChunkMetaData chunk(ThriftStruct chunk, ColumnDescriptor column) {
        ThriftStruct details = chunk.struct(DETAILS);
        String[] path = column.getPath();
        SchemaParser.requireUsual(!chunk.has(OTHER_FILE) && details.size(PATH) == path.length);
        for (int i = 0; i < path.length; i++) {
            SchemaParser.requireUsual(details.textAt(PATH, i).equals(path[i]));
        }
        return ColumnChunkMetaData.get(
                ColumnPath.get(path),
                column.getPrimitiveType(),
                CompressionCodecName.fromParquet(CompressionCodec.findByValue(details.count(CODEC))),
                null,
                Set.of(),
                null,
                details.number(FIRST_PAGE),
                details.has(DICTIONARY_PAGE) ? details.number(DICTIONARY_PAGE) : 0,
                details.number(VALUES),
                details.number(PACKED_BYTES),
                details.number(PLAIN_BYTES));
    }
}
