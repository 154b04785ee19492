package io.evenkeel.internal.parquet;

import io.evenkeel.internal.format.scan.Slices;
import io.evenkeel.internal.vector.Batch;
import java.io.IOException;
import java.util.Arrays;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;

/**
 * Finds the lists of rows from the levels of one column in them. A <em>slot</em> is a pair of levels: an element, or a list that is
 * null or empty. All columns of a list have the same slots, apart from those that continue an inner list, which are not counted.
 * The "rows" of an inner list are the slots of the list around it. Confined to one thread.
 */
final class ListSlots {
    private final PageValues pages;
    private final int maxLevel;

    /** The repetition level of the elements after a list's first: 1, plus the number of lists around it. */
    private final int depth;

    /** The definition level from which a slot is an element. */
    private final int elementLevel;

    /** The levels of some slots, and the range of them that is not consumed yet. */
    private final int[] repetitions = new int[Slices.MAX_ROWS];

    private final int[] levels = new int[Slices.MAX_ROWS];
    private int next;
    private int end;

    /** The indexes in the chunk of the next slot and the next row. */
    private long slot;

    private long row;

    /** The results: the distances of the elements from a slot, and for each row its first level and the end of its elements. */
    private int[] elements = new int[Slices.MAX_ROWS];

    private long firstSlot;
    private int count;
    private int[] firstLevels = new int[Batch.MAX_ROWS];
    private int[] ends = new int[Batch.MAX_ROWS];

    ListSlots(PageValues pages, int maxLevel, int depth, int elementLevel) {
        this.pages = pages;
        this.maxLevel = maxLevel;
        this.depth = depth;
        this.elementLevel = elementLevel;
    }

    void begin(ColumnChunkMetaData chunk) {
        pages.begin(chunk);
        next = 0;
        end = 0;
        slot = 0;
        row = 0;
    }

    /** Finds the elements of some rows, which must come after those that were read, and returns them for a position in the child. */
    RowSpan read(RowSpan rows, int at) {
        count = 0;
        if (ends.length < rows.size()) {
            ends = new int[rows.size()];
            firstLevels = new int[rows.size()];
        }
        for (int index = 0; index < rows.size(); index++) {
            try {
                while (row < rows.row(index)) {
                    readRow(false);
                }
                firstLevels[index] = readRow(true);
                ends[index] = count;
                index = readAdjacent(rows, index);
            } catch (IOException | RuntimeException e) {
                rows.fail(index, e);
            }
        }
        return new RowSpan(firstSlot, elements, rows.size() == 0 ? 0 : ends[rows.size() - 1], at);
    }

    /**
     * Consumes the further rows that follow one without a gap and end within the decoded slots, in a loop without branches.
     * Returns the index of the last row that was read.
     */
    private int readAdjacent(RowSpan rows, int first) {
        int last = rows.size() - 1;
        if (count == 0 || rows.row(last) - rows.row(first) != last - first) {
            return first;
        }
        int limit = end - 1;
        while (limit > next && repetitions[limit] >= depth) {
            limit--;
        }
        elements = count + end < elements.length ? elements : Arrays.copyOf(elements, 2 * (count + end));
        int index = first;
        int found = count;
        int distance = Math.toIntExact(slot - firstSlot + end) - end;
        int at = next;
        for (; at < limit; at++) {
            int starts = (repetitions[at] - depth) >>> (Integer.SIZE - 1);
            if (index + starts > last) {
                break;
            }
            index += starts;
            int isSlot = (repetitions[at] - depth - 1) >>> (Integer.SIZE - 1);
            elements[found] = distance;
            found += isSlot & ((elementLevel - 1 - levels[at]) >>> (Integer.SIZE - 1));
            distance += isSlot;
            firstLevels[index] += (levels[at] - firstLevels[index]) & -starts;
            ends[index] = found;
        }
        row += index - first;
        slot = firstSlot + distance;
        count = found;
        next = at;
        return index;
    }

    /** Consumes the slots of a row, and returns the level of the first. */
    private int readRow(boolean keepsElements) throws IOException {
        if (!hasSlot() || repetitions[next] >= depth) {
            throw pages.damaged("has lists that do not match the rows");
        }
        int first = levels[next];
        do {
            boolean isSlot = repetitions[next] <= depth;
            if (keepsElements && isSlot && levels[next] >= elementLevel) {
                firstSlot = count == 0 ? slot : firstSlot;
                elements = count < elements.length ? elements : Arrays.copyOf(elements, 2 * count);
                elements[count++] = Math.toIntExact(slot - firstSlot);
            }
            slot += isSlot ? 1 : 0;
            next++;
        } while (hasSlot() && repetitions[next] >= depth);
        row++;
        return first;
    }

    private boolean hasSlot() throws IOException {
        if (next == end && pages.hasMore()) {
            next = 0;
            end = pages.take(Slices.MAX_ROWS);
            pages.repetitions(repetitions, end);
            if (pages.present(levels, end) == end) {
                Arrays.fill(levels, 0, end, maxLevel);
            }
        }
        return next < end;
    }

    /**
     * Returns the definition level of the first slot of a row that was read, which indicates whether its list is null.
     */
    int level(int index) {
        return firstLevels[index];
    }

    /** Returns the number of elements up to and including those of a row that was read. */
    int end(int index) {
        return ends[index];
    }
}
