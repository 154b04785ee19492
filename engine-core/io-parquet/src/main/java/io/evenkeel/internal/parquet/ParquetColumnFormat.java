package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.file.ColumnFormat;
import io.evenkeel.internal.format.file.ColumnSink;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.MissingColumnException;
import io.evenkeel.internal.format.file.PathColumn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.MessageColumnIO;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;
import org.jspecify.annotations.Nullable;

/** Reads a single column of Parquet files for the command-line tools, skipping all other columns. Thread-safe. */
public final class ParquetColumnFormat implements ColumnFormat {

    /** The magic bytes. The second value marks encrypted files, which are rejected with a specific message. */
    private static final Set<String> MAGIC = Set.of("PAR1", "PARE");

    /** Creates the format; called by the service loader. */
    public ParquetColumnFormat() {}

    @Override
    public String title() {
        return "Parquet";
    }

    @Override
    public boolean begins(byte[] head) {
        return head.length >= 4 && MAGIC.contains(new String(head, 0, 4, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void read(FilePiece piece, @Nullable String column, ColumnSink values) throws IOException {
        Optional<PathColumn> fixed = Optional.ofNullable(column).flatMap(piece.file()::column);
        try (OpenFile open = OpenFile.open(piece)) {
            if (column == null || fixed.isPresent()) {
                String value = fixed.map(PathColumn::value).orElse(null);
                for (BlockMetaData group : open.rowGroups()) {
                    for (long left = group.getRowCount(); left > 0; left--) {
                        values.accept(value);
                    }
                }
                return;
            }
            OneColumn reading = column(piece, open.columns(), column);
            open.readOnly(reading.projection());
            MessageColumnIO columns = new ColumnIOFactory(open.createdBy())
                    .getColumnIO(new MessageType("row", reading.projection().getFields()), open.columns());
            List<BlockMetaData> groups = open.rowGroups();
            for (int i = 0; i < groups.size(); i++) {
                PageReadStore pages = open.rowGroup(i);
                RecordReader<Object> rows = open(piece, columns, pages, reading);
                for (long left = groups.get(i).getRowCount(); left > 0; left--) {
                    reading.begin();
                    try {
                        rows.read();
                    } catch (RuntimeException e) {
                        throw OpenFile.failed(piece, "row group " + i, e);
                    }
                    values.accept(reading.value());
                }
            }
        }
    }

    private static RecordReader<Object> open(
            FilePiece piece, MessageColumnIO columns, PageReadStore pages, OneColumn reading) {
        try {
            return columns.getRecordReader(pages, reading);
        } catch (RuntimeException e) {
            throw OpenFile.failed(piece, "the column", e);
        }
    }

    private static OneColumn column(FilePiece piece, MessageType columns, String name) {
        List<String> path = columns.containsField(name) ? List.of(name) : List.of(name.split("\\.", -1));
        GroupType group = columns;
        for (int i = 0; i < path.size(); i++) {
            if (!group.containsField(path.get(i))) {
                throw missing(piece, name, group);
            }
            Type found = group.getType(path.get(i));
            boolean isLast = i == path.size() - 1;
            if (found.isRepetition(Type.Repetition.REPEATED) || found.isPrimitive() != isLast) {
                throw noKey(piece, name, found);
            }
            if (!isLast) {
                group = found.asGroupType();
            } else {
                try {
                    return OneColumn.of(columns, path, found.asPrimitiveType());
                } catch (BadValueException e) {
                    throw new EngineException(ErrorCode.MALFORMED_INPUT, piece.path() + ": " + e.reason(), e);
                }
            }
        }
        throw missing(piece, name, group);
    }

    private static EngineException missing(FilePiece piece, String name, GroupType group) {
        String names = Stream.concat(
                        group.getFields().stream().map(Type::getName),
                        piece.file().columns().stream().map(PathColumn::name))
                .limit(50)
                .collect(Collectors.joining(", "));
        return new MissingColumnException(
                ErrorCode.MALFORMED_INPUT,
                piece.path() + ": no column '" + name + "'; its columns are " + names
                        + (group.getFieldCount() > 50 ? ", …" : ""));
    }

    private static EngineException noKey(FilePiece piece, String name, Type found) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                piece.path() + ": '" + name + "' is '" + ColumnReading.shown(found)
                        + "', which cannot be a key; name a scalar column");
    }
}
