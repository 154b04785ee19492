package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads consecutive fixed-length records from files as byte arrays. Files are split between records; compressed files
 * are not split. A file that ends inside of a record is an error. Immutable; the splits stay at the driver.
 */
public final class FixedLengthSource implements FileSource<byte[]> {

    private final String input;
    private final int recordBytes;
    private final String findings;
    private final DriverSplits<FileSplit> splits;

    private FixedLengthSource(String input, int recordBytes, List<FileSplit> splits, List<FilePiece> files) {
        this.input = input;
        this.recordBytes = recordBytes;
        this.findings = Findings.ofPackings(files);
        this.splits = new DriverSplits<>(describe(), splits, files);
    }

    /**
     * Lists an input as {@link InputListing} does and splits it.
     *
     * @param recordBytes how long a record is
     * @param minPartitions how many partitions are wanted at least
     * @param minSplitBytes files are not split into pieces smaller than this
     * @param maxSplitBytes how much one partition reads at most
     * @throws EngineException naming the file whose length is no multiple
     */
    public static FixedLengthSource of(
            String input, int recordBytes, int minPartitions, long minSplitBytes, long maxSplitBytes) {
        if (recordBytes < 1) {
            throw new EngineException(
                    ErrorCode.INVALID_ARGUMENT, "records must have at least one byte, not " + recordBytes);
        }
        List<FilePiece> files = CompressionDetector.list(input, Optional.empty());
        for (FilePiece file : files) {
            if (!file.isPacked() && file.size() % recordBytes != 0) {
                throw cut(file, file.size(), recordBytes);
            }
        }
        List<FileSplit> splits = new ArrayList<>();
        for (FileSplit split : SplitPlan.of(files, minPartitions, minSplitBytes, maxSplitBytes)) {
            splits.add(new FileSplit(split.pieces().stream()
                    .map(piece -> aligned(piece, recordBytes))
                    .toList()));
        }
        return new FixedLengthSource(input, recordBytes, splits, files);
    }

    /** Returns the range of the records whose first byte is in the piece. */
    private static FilePiece aligned(FilePiece piece, int recordBytes) {
        return piece.isPacked()
                ? piece
                : piece.part(up(piece.start(), recordBytes), Math.min(piece.size(), up(piece.end(), recordBytes)));
    }

    private static long up(long position, int recordBytes) {
        return (position + recordBytes - 1) / recordBytes * recordBytes;
    }

    private static EngineException cut(FilePiece file, long bytes, int recordBytes) {
        return new EngineException(
                ErrorCode.MALFORMED_INPUT,
                file.path() + " has " + bytes + " bytes, which is not a multiple of the record length of "
                        + recordBytes);
    }

    @Override
    public String describe() {
        return "records of " + recordBytes + " bytes " + input;
    }

    @Override
    public String findings() {
        return findings;
    }

    @Override
    public int partitions() {
        return splits.count();
    }

    @Override
    public Optional<long[]> places() {
        boolean isAnyPacked =
                splits.all().stream().flatMap(split -> split.pieces().stream()).anyMatch(FilePiece::isPacked);
        return isAnyPacked
                ? Optional.empty()
                : Optional.of(splits.sums(split -> split.pieces().stream()
                        .mapToLong(piece -> piece.length() / recordBytes)
                        .sum()));
    }

    @Override
    public List<StoredFile> files() {
        return splits.files();
    }

    @Override
    public long[] boundaries() {
        return splits.sums(FileSplit::weight);
    }

    @Override
    public Serializable split(int partition) {
        return splits.get(partition);
    }

    @Override
    public Records<byte[]> open(Serializable split, TaskContext context) {
        return new FixedLengthRecords(((FileSplit) split).pieces().iterator(), recordBytes, context);
    }

    /** The records of a split. Confined to the task's thread. */
    private static final class FixedLengthRecords implements Records<byte[]> {

        private static final int CHECK_EVERY = 1 << 12;
        private static final int BUFFER_BYTES = 1 << 17;

        private final int recordBytes;
        private final TaskContext context;
        private Iterator<FilePiece> pieces;
        private @Nullable FilePiece piece;
        private @Nullable ByteFeed bytes;

        /** The bytes read but not yet returned. */
        private final byte[] buffer = new byte[BUFFER_BYTES];

        private int next;
        private int limit;

        /** The number of the piece's bytes already returned. */
        private long given;

        private int sinceCheck;

        FixedLengthRecords(Iterator<FilePiece> pieces, int recordBytes, TaskContext context) {
            this.pieces = pieces;
            this.recordBytes = recordBytes;
            this.context = context;
        }

        @Override
        public boolean tryAdvance(Sink<? super byte[]> sink) throws Exception {
            byte[] found = nextRecord();
            if (found == null) {
                return false;
            }
            sink.accept(found);
            return true;
        }

        @Override
        public boolean forEachRemaining(Sink<? super byte[]> sink) throws Exception {
            for (byte[] found = nextRecord(); found != null; found = nextRecord()) {
                if (!sink.accept(found)) {
                    return false;
                }
            }
            return true;
        }

        private byte @Nullable [] nextRecord() throws IOException {
            while (bytes != null || pieces.hasNext()) {
                FilePiece current = piece;
                if (bytes == null || current == null) {
                    current = pieces.next();
                    open(current);
                }
                byte[] found = read(current);
                if (found != null) {
                    return found;
                }
                current.requireUnchanged();
                closeFile();
            }
            return null;
        }

        private void open(FilePiece opened) {
            opened.requireUnchanged();
            context.checkCancelled();
            long from = opened.isPacked() ? 0 : opened.start();
            try {
                bytes = opened.open(from, BUFFER_BYTES);
            } catch (IOException e) {
                throw opened.failed(from, e);
            }
            piece = opened;
            next = 0;
            limit = 0;
            given = 0;
        }

        private byte @Nullable [] read(FilePiece current) {
            if (!current.isPacked() && given >= current.length()) {
                return null;
            }
            byte[] found = new byte[recordBytes];
            int filled = 0;
            while (filled < recordBytes) {
                if (next == limit && !fill(current)) {
                    if (filled == 0) {
                        return null;
                    }
                    throw cut(current, given + filled, recordBytes);
                }
                int step = Math.min(recordBytes - filled, limit - next);
                System.arraycopy(buffer, next, found, filled, step);
                next += step;
                filled += step;
            }
            given += recordBytes;
            context.counters().addRead(1, recordBytes);
            if (++sinceCheck == CHECK_EVERY) {
                sinceCheck = 0;
                context.checkCancelled();
            }
            return found;
        }

        private boolean fill(FilePiece current) {
            if (bytes == null) {
                return false;
            }
            try {
                next = 0;
                limit = Math.max(0, bytes.read(buffer, 0, buffer.length));
                return limit > 0;
            } catch (IOException e) {
                throw current.failed(given, e);
            }
        }

        private void closeFile() throws IOException {
            ByteFeed closing = bytes;
            bytes = null;
            piece = null;
            if (closing != null) {
                closing.close();
            }
        }

        @Override
        public void close() throws IOException {
            pieces = Collections.emptyIterator();
            closeFile();
        }
    }
}
