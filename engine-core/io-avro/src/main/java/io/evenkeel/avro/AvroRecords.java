package io.evenkeel.avro;

import io.evenkeel.internal.format.file.FilePiece;
import io.evenkeel.internal.format.table.LegacyCalendar;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.avro.file.DataFileReader;
import org.apache.avro.generic.GenericRecord;
import org.jspecify.annotations.Nullable;

/** The rows of some file splits. Confined to one thread; its creator closes it. */
final class AvroRecords<R> implements Iterator<R>, Closeable {

    private final AvroRows rows;
    private final Iterator<FilePiece> pieces;
    private final LongConsumer progress;
    private @Nullable OpenPiece open;
    private @Nullable Object next;

    /** Reports each record to {@code progress}, with the bytes that were read for it. */
    AvroRecords(AvroRows rows, List<FilePiece> pieces, LongConsumer progress) {
        this.rows = rows;
        this.pieces = pieces.iterator();
        this.progress = progress;
    }

    @Override
    public boolean hasNext() {
        while (next == null && (open != null || pieces.hasNext())) {
            OpenPiece current = open != null ? open : new OpenPiece(pieces.next());
            open = current;
            try {
                next = current.next();
                if (next == null) {
                    close();
                }
            } catch (IOException | RuntimeException e) {
                throw Container.failed(current.piece, e);
            }
        }
        return next != null;
    }

    @Override
    @SuppressWarnings("unchecked") // the rows have the form that was asked for
    public R next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        R row = (R) Objects.requireNonNull(next);
        next = null;
        return row;
    }

    @Override
    public void close() throws IOException {
        OpenPiece current = open;
        open = null;
        if (current != null) {
            current.reader.close();
        }
    }

    private final class OpenPiece {
        private final FilePiece piece;
        private final DataFileReader<GenericRecord> reader;
        private @Nullable RowBinding binding;
        private long remainingRecords;
        private long position;

        OpenPiece(FilePiece piece) {
            this.piece = piece;
            this.reader = Container.open(piece);
            this.position = piece.start();
        }

        @Nullable
        Object next() throws IOException {
            RowBinding bound = binding;
            if (bound == null) {
                bound = new RowBinding(
                        rows,
                        reader.getSchema(),
                        piece.file().columns(),
                        LegacyCalendar.isUsed(reader::getMetaString)
                                ? LegacyCalendar.zone(reader::getMetaString)
                                : null);
                binding = bound;
                reader.sync(piece.start());
            }
            while (remainingRecords > 0 || nextBlock(bound)) {
                remainingRecords--;
                progress.accept(Math.max(0, reader.previousSync() - position));
                position = Math.max(position, reader.previousSync());
                Object row = bound.next();
                if (row != null) {
                    return row;
                }
            }
            return null;
        }

        /** Starts the next block that has records; returns false at the end of the piece. */
        private boolean nextBlock(RowBinding bound) throws IOException {
            while (remainingRecords <= 0) {
                if (remainingRecords < 0 || !bound.isAtEnd()) {
                    throw new IOException("the block before byte " + reader.previousSync() + " has a wrong count");
                } else if (reader.pastSync(piece.end())) {
                    return false;
                } else if (reader.hasNext()) {
                    remainingRecords = reader.getBlockCount();
                    bound.start(reader.nextBlock());
                } else if (reader.getBlockCount() != 0) {
                    throw new IOException("a block after byte " + reader.previousSync() + " is incomplete");
                } else {
                    reader.sync(reader.previousSync()); // the library takes a block without records for the end
                }
            }
            return true;
        }
    }
}
