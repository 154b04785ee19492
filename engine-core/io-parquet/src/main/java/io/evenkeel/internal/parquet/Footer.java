package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.PathColumn;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/**
 * The footer of a Parquet file. Immutable.
 *
 * @param withoutNulls the column chunks that are known to contain no nulls
 */
public record Footer(
        FilePiece file,
        MessageType columns,
        List<BlockMetaData> rowGroups,
        Set<ColumnChunkMetaData> withoutNulls,
        String createdBy,
        FileMetadata metadata) {

    private static final Pattern BUILD_DETAILS = Pattern.compile("\\s*\\(.*");

    /** Returns a human-readable summary of the footer. */
    String words() {
        String packed = rowGroups.isEmpty()
                ? ""
                : rowGroups.get(0).getColumns().stream()
                        .filter(column -> !column.isEncrypted())
                        .map(column -> column.getCodec().name())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ", ", ", ""));
        return "Parquet (detected from its footer)" + packed
                + (createdBy.isEmpty()
                        ? ""
                        : ", written by " + BUILD_DETAILS.matcher(createdBy).replaceAll(""));
    }

    /** Returns the partition columns in the file's path. */
    List<PathColumn> path() {
        return file.file().columns();
    }

    /** Returns the names of the stored columns, followed by those that are only in the path. */
    public List<String> names() {
        return Stream.concat(
                        columns.getFields().stream().map(Type::getName),
                        path().stream().map(PathColumn::name))
                .distinct()
                .toList();
    }

    /** Returns the stored columns of single values that have no nulls, and that no partition column overrides. */
    Set<String> columnsWithoutNulls() {
        Set<String> names = new HashSet<>();
        for (Type column : columns.getFields()) {
            if (column.isPrimitive() && !column.isRepetition(Type.Repetition.REPEATED)) {
                names.add(column.getName());
            }
        }
        for (BlockMetaData group : rowGroups) {
            for (ColumnChunkMetaData chunk : group.getColumns()) {
                if (!withoutNulls.contains(chunk)) {
                    names.remove(chunk.getPath().toArray()[0]);
                }
            }
        }
        path().forEach(column -> names.remove(column.name()));
        return names;
    }

    /** Reads a footer, possibly without the statistics of its row groups. */
    public static Footer read(FilePiece file) {
        file.requireUnchanged();
        try (SeekableInputStream in = new PieceInput(file).newStream()) {
            return read(file, in);
        } catch (IOException e) {
            return withBounds(file); // which reports why it can't be read
        }
    }

    /** Reads the footer of an open file, possibly without statistics. */
    static Footer read(FilePiece file, SeekableInputStream in) {
        return FooterParser.read(file, in).orElseGet(() -> withBounds(file));
    }

    static Footer withBounds(FilePiece file) {
        try (OpenFile open = OpenFile.open(file)) {
            return open.footer();
        } catch (IOException e) {
            throw OpenFile.failed(file, "it could not be closed", e);
        }
    }
}
