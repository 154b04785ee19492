package io.evenkeel.internal.format.file;

import io.evenkeel.error.EngineException;
import io.evenkeel.error.ErrorCode;
import io.evenkeel.internal.format.compression.ByteFeed;
import io.evenkeel.internal.format.compression.FileFeed;
import io.evenkeel.internal.format.compression.StoredFile;
import io.evenkeel.internal.record.IteratorRecords;
import io.evenkeel.internal.record.Records;
import io.evenkeel.operator.TaskContext;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Files as rows: a file's path and all its bytes. The input is fixed when the source is created, as for text.
 * Immutable; the splits stay at the driver.
 */
public final class WholeFileSource implements FileSource<Pair<String, byte[]>> {

    private static final int BUFFER_BYTES = 1 << 17;

    private final String input;
    private final boolean unpacks;
    private final String findings;
    private final DriverSplits<FileSplit> splits;

    private WholeFileSource(String input, boolean unpacks, List<FileSplit> splits, List<FilePiece> files) {
        this.input = input;
        this.unpacks = unpacks;
        this.findings = unpacks ? Findings.ofPackings(files) : "";
        this.splits = new DriverSplits<>(describe(), splits, files);
    }

    /**
     * Lists an input as {@link InputListing} does, and assigns its files to partitions by their sizes.
     *
     * @param unpacks whether compressed files are decompressed
     * @param minPartitions how many partitions are wanted at least; there are no more than files
     * @param maxSplitBytes how much one partition reads at most, if that is more than one file
     */
    public static WholeFileSource of(String input, boolean unpacks, int minPartitions, long maxSplitBytes) {
        List<FilePiece> files = unpacks ? CompressionDetector.list(input, Optional.empty()) : InputListing.list(input);
        List<FileSplit> splits =
                SplitPlan.pack(files, file -> file.length() + SplitPlan.OPEN_BYTES, minPartitions, 1, maxSplitBytes)
                        .stream()
                        .map(FileSplit::new)
                        .toList();
        return new WholeFileSource(input, unpacks, splits, files);
    }

    @Override
    public String describe() {
        return "whole files " + input;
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
    public List<StoredFile> files() {
        return splits.files();
    }

    @Override
    public Optional<long[]> places() {
        return Optional.of(splits.sums(split -> split.pieces().size()));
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
    public Records<Pair<String, byte[]>> open(Serializable split, TaskContext context) {
        Iterator<FilePiece> pieces = ((FileSplit) split).pieces().iterator();
        return new IteratorRecords<>(new Iterator<>() {
            @Override
            public boolean hasNext() {
                return pieces.hasNext();
            }

            @Override
            public Pair<String, byte[]> next() {
                context.checkCancelled();
                FilePiece piece = pieces.next();
                byte[] bytes = read(piece);
                context.counters().addRead(1, bytes.length);
                return new Pair<>(piece.name(), bytes);
            }
        });
    }

    private byte[] read(FilePiece piece) {
        piece.requireUnchanged();
        requireFits(piece, piece.size());
        List<byte[]> chunks = new ArrayList<>(); // a growing array would need the heap before the limit is reached
        long size = 0;
        byte[] buffer = new byte[BUFFER_BYTES];
        try (ByteFeed bytes = unpacks
                ? piece.open(0, BUFFER_BYTES)
                : FileFeed.open(piece.file().stored(), 0)) {
            for (int read = bytes.read(buffer, 0, buffer.length);
                    read >= 0;
                    read = bytes.read(buffer, 0, buffer.length)) {
                size += read;
                requireFits(piece, size);
                chunks.add(Arrays.copyOf(buffer, read));
            }
        } catch (IOException e) {
            throw piece.failed(size, e);
        }
        piece.requireUnchanged();
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(size));
        chunks.forEach(all::put);
        return all.array();
    }

    private static void requireFits(FilePiece piece, long bytes) {
        if (bytes > HeapLimit.fileBytes()) {
            throw new EngineException(
                    ErrorCode.OUT_OF_MEMORY,
                    piece.path() + " does not fit into memory as one row: it has more than " + HeapLimit.fileBytes()
                            + " bytes; raise the memory of driver or executor, or read its lines or records instead");
        }
    }
}
