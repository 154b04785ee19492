package io.evenkeel.internal.parquet;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.error.Thrown;
import io.evenkeel.internal.format.file.FileFailures;
import io.evenkeel.internal.format.file.FileKind;
import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.file.WrongFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.crypto.ParquetCryptoRuntimeException;
import org.apache.parquet.filter2.columnindex.RowRanges;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.io.SeekableInputStream;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/** An open Parquet file that translates read errors. Confined to one thread; the caller that opens it closes it. */
final class OpenFile implements Closeable {

    private final FilePiece piece;
    private final PieceInput input;
    private final SeekableInputStream stream;
    private final ParquetFileReader reader;

    private OpenFile(FilePiece piece, PieceInput input, SeekableInputStream stream, ParquetFileReader reader) {
        this.piece = piece;
        this.input = input;
        this.stream = stream;
        this.reader = reader;
    }

    /**
     * Opens a file and reads its footer.
     *
     * @throws EngineException if it can't be read, has changed, or is no Parquet file
     */
    static OpenFile open(FilePiece piece) {
        piece.requireUnchanged();
        PieceInput input = new PieceInput(piece);
        ParquetReadOptions options = ParquetReadOptions.builder(new PlainParquetConfiguration())
                .withCodecFactory(new PageCodecs())
                .usePageChecksumVerification()
                .withUseHadoopVectoredIo(false)
                .build();
        try {
            SeekableInputStream stream = input.newStream(); // the reader closes it, also if it fails to open
            return new OpenFile(piece, input, stream, ParquetFileReader.open(input, options, stream));
        } catch (IOException | RuntimeException e) {
            throw cause(piece, e);
        }
    }

    /** Explains a failure to open a file, which may have another format or be truncated. */
    private static EngineException cause(FilePiece piece, Exception failure) {
        EngineException said = failed(piece, "it has no readable footer at its end", failure);
        return said.code() == ErrorCode.MALFORMED_INPUT
                ? WrongFormat.insteadOf(FileKind.PARQUET, piece.file())
                        .map(found -> new EngineException(said.code(), piece.path() + " is " + found, failure))
                        .orElse(said)
                : said;
    }

    MessageType columns() {
        return reader.getFileMetaData().getSchema();
    }

    /** Returns the program that wrote the file. The library works around known bugs of some writers. */
    @Nullable
    String createdBy() {
        return reader.getFileMetaData().getCreatedBy();
    }

    FileMetadata metadata() {
        return new FileMetadata(reader.getFileMetaData().getKeyValueMetaData());
    }

    List<BlockMetaData> rowGroups() {
        return reader.getRowGroups();
    }

    Footer footer() {
        return new Footer(
                piece,
                columns(),
                List.copyOf(rowGroups()),
                rowGroups().stream()
                        .flatMap(group -> group.getColumns().stream())
                        .filter(chunk ->
                                !chunk.isEncrypted() && chunk.getStatistics().getNumNulls() == 0)
                        .collect(Collectors.toUnmodifiableSet()),
                Objects.requireNonNullElse(createdBy(), ""),
                metadata());
    }

    /** Returns statistics that can be read while the file is open. They and the library seek before every read. */
    ScanStatistics statistics() {
        return new ScanStatistics(footer(), stream);
    }

    /** Returns the number of bytes read since the last call. */
    long takeBytesRead() {
        return input.takeBytesRead();
    }

    /** Restricts later reads to these columns. */
    void readOnly(GroupType projection) {
        reader.setRequestedSchema(new MessageType(projection.getName(), projection.getFields()));
    }

    PageReadStore rowGroup(int index) {
        try {
            return reader.readRowGroup(index);
        } catch (IOException | RuntimeException e) {
            throw failed(piece, "row group " + index, e);
        }
    }

    /** Reads only the pages of a row group that contain the given rows. */
    PageReadStore rowGroup(int index, RowRanges rows) {
        try {
            return reader.readFilteredRowGroup(index, rows);
        } catch (IOException | RuntimeException e) {
            throw failed(piece, "row group " + index, e);
        }
    }

    /** Returns the exception for a failure to read part of the file. */
    static EngineException failed(FilePiece piece, String where, Exception cause) {
        for (Throwable each : Thrown.causes(cause)) {
            if (each instanceof EngineException known) {
                String path = piece.path().toString();
                return String.valueOf(known.getMessage()).contains(path)
                        ? known
                        : new EngineException(known.code(), path + ": " + known.getMessage(), cause);
            }
            if (each instanceof ParquetCryptoRuntimeException) {
                return new EngineException(
                        ErrorCode.INPUT_UNREADABLE,
                        piece.path() + " is encrypted, which can't be read; rewrite it without encryption",
                        cause);
            }
            if (each instanceof BadValueException bad) {
                return new EngineException(
                        ErrorCode.MALFORMED_INPUT, piece.path() + ": " + where + ": " + bad.reason(), cause);
            }
        }
        if (cause instanceof FileSystemException system) {
            return new EngineException(
                    ErrorCode.INPUT_UNREADABLE, piece.path() + " can't be read: " + FileFailures.reason(system), cause);
        }
        String reason = String.valueOf(cause.getMessage());
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                piece.path() + " is not a complete Parquet file: " + where + ": " + reason.replaceAll("\\s+", " "),
                cause);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
