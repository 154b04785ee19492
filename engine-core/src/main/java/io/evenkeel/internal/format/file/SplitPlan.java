package io.evenkeel.internal.format.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Assigns files to partitions: large files are split into equal pieces, small ones share a partition, and the byte
 * order is preserved. Stateless.
 */
public final class SplitPlan {

    /**
     * The cost of opening a file, in bytes read. Many small files therefore yield several partitions, but fewer than
     * there are files.
     */
    public static final long OPEN_BYTES = 1 << 16;

    private SplitPlan() {}

    /**
     * Returns at least one split, which is empty if there is nothing to read.
     *
     * @param files whole, or without their beginnings
     * @param minPartitions how many partitions are wanted at least
     * @param minSplitBytes files are not split into pieces smaller than this
     * @param maxSplitBytes how much one partition reads at most
     */
    public static List<FileSplit> of(List<FilePiece> files, int minPartitions, long minSplitBytes, long maxSplitBytes) {
        return of(files, minPartitions, minSplitBytes, maxSplitBytes, file -> !file.isPacked());
    }

    /** Returns the splits, given which files are splittable; compressed files are split by their compressed bytes. */
    public static List<FileSplit> of(
            List<FilePiece> files,
            int minPartitions,
            long minSplitBytes,
            long maxSplitBytes,
            Predicate<FilePiece> canBeCut) {
        long total = files.stream().mapToLong(FilePiece::length).sum();
        long target = Math.min(maxSplitBytes, Math.max(minSplitBytes, total / minPartitions));
        List<FilePiece> pieces = files.stream()
                .flatMap(file -> cut(file, target, canBeCut).stream())
                .toList();
        return pack(pieces, piece -> piece.length() + OPEN_BYTES, minPartitions, minSplitBytes, maxSplitBytes).stream()
                .map(FileSplit::new)
                .toList();
    }

    /**
     * Packs pieces into lists in order. Returns at least one list, which is empty if there are no pieces.
     *
     * @param bytes the weight of a piece, including {@link #OPEN_BYTES} for each file that must be opened for it
     * @param minPartitions the minimum number of lists; there are no more than pieces
     * @param minSplitBytes the lower bound of a list's target size
     * @param maxSplitBytes the maximum size of a list, unless it has a single piece
     */
    public static <T> List<List<T>> pack(
            List<T> pieces, ToLongFunction<T> bytes, int minPartitions, long minSplitBytes, long maxSplitBytes) {
        long total = pieces.stream().mapToLong(bytes).sum();
        long target = Math.min(maxSplitBytes, Math.max(minSplitBytes, total / minPartitions));
        List<List<T>> splits = new ArrayList<>();
        List<T> open = new ArrayList<>();
        long openBytes = 0;
        for (T piece : pieces) {
            long next = bytes.applyAsLong(piece);
            if (!open.isEmpty() && openBytes + next > target) {
                splits.add(open);
                open = new ArrayList<>();
                openBytes = 0;
            }
            open.add(piece);
            openBytes += next;
        }
        if (!open.isEmpty() || splits.isEmpty()) {
            splits.add(open);
        }
        return splits;
    }

    private static List<FilePiece> cut(FilePiece file, long target, Predicate<FilePiece> canBeCut) {
        if (file.length() == 0 && !file.isPacked()) {
            return List.of();
        }
        if (file.length() <= target || !canBeCut.test(file)) {
            return List.of(file);
        }
        long count = (file.length() + target - 1) / target;
        long size = file.length() / count;
        long larger = file.length() % count;
        List<FilePiece> pieces = new ArrayList<>(Math.toIntExact(count));
        long start = file.start();
        for (long i = 0; i < count; i++) {
            long end = start + size + (i < larger ? 1 : 0);
            pieces.add(file.part(start, end));
            start = end;
        }
        return List.copyOf(pieces);
    }
}
