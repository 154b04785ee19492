package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Moves the results of the paths of a {@link VectorizedFunction} to the positions of their rows. Confined to the task's thread. */
final class MergedResults {
    @SuppressWarnings("ArrayRecordComponent") // borrowed for one batch
    private record Part(Vector[] columns, int[] positions, int count) {}

    private final List<Class<?>> types;
    private final List<Part> parts = new ArrayList<>();
    private final Vector[] merged;
    private final UnitedDictionary united = new UnitedDictionary();
    private int filled;
    private boolean overlaps;

    @SuppressWarnings("UnusedVariable") // written so that the JIT keeps the prefetching reads
    private int prefetched;

    MergedResults(List<Class<?>> types) {
        this.types = types;
        this.merged = Vector.array(types.size());
    }

    int columns() {
        return merged.length;
    }

    void clear() {
        parts.clear();
        filled = 0;
        overlaps = false;
    }

    /** Adds the columns of only the rows at some positions. */
    void add(Vector[] columns, int[] positions, int count) {
        parts.add(new Part(columns, positions, count));
        filled += count;
    }

    /** Adds the rows at some positions of whole columns, in place of any earlier results for them. */
    void replace(Vector[] columns, int[] positions) {
        Vector[] picked = Vector.picked(columns, positions, positions.length);
        for (int column = 0; column < picked.length; column++) {

            picked[column].settle(positions.length);
            NotVectorizableException.unless(types.get(column) == String.class
                    || types.get(column) == List.class
                    || picked[column].dictionary().size() == 1);
        }
        add(picked, positions, positions.length);
        overlaps = true;
    }

    /** Returns the columns of all rows. A row without a result has words that are valid, but meaningless. */
    Vector[] merge(int rows) {
        for (int column = 0; column < merged.length; column++) {
            Vector into = merged[column];
            into.use(null);
            if (types.get(column) == String.class && !shareDictionary(column, into)) {
                long[] ids = open(into, rows);
                into.use(areRepeated(column) ? translateStrings(column, ids) : copyStrings(column, ids));
            } else if (types.get(column) == List.class && !shareDictionary(column, into)) {
                into.use(copyLists(column, open(into, rows)));
            } else if (isConstant(column)) {
                into.fill(parts.isEmpty() ? 0 : parts.get(0).columns()[column].get(0));
            } else {
                long[] words = open(into, rows);
                for (Part part : parts) {
                    Positions.scatter(
                            part.columns()[column].words(part.count()), part.positions(), part.count(), words);
                }
            }
        }
        return merged;
    }

    private long[] open(Vector into, int rows) {
        long[] words = into.open(rows);
        Arrays.fill(words, 0, filled < rows || overlaps ? rows : 0, 0);
        return words;
    }

    private boolean isConstant(int column) {
        for (Part part : parts) {
            Vector words = part.columns()[column];
            if (!words.isConstant()
                    || words.get(0) != parts.get(0).columns()[column].get(0)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false unless all values are in one dictionary. */
    private boolean shareDictionary(int column, Vector into) {
        for (Part part : parts) {
            Dictionary strings = part.columns()[column].dictionary();
            if (into.dictionary().size() == 1) {
                into.use(strings);
            } else if (strings.size() > 1 && strings != into.dictionary()) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether all strings are in dictionaries that are worth keeping. Later operators then look each entry up once. */
    private boolean areRepeated(int column) {
        for (Part part : parts) {
            if (!united.include(part.columns()[column].dictionary())) {
                return false;
            }
        }
        return true;
    }

    private Dictionary translateStrings(int column, long[] into) {
        for (Part part : parts) {
            united.translate(part.columns()[column], part.positions(), part.count(), into);
        }
        return united.dictionary();
    }

    private Dictionary copyStrings(int column, long[] ids) {
        long bytes = 0;
        for (Part part : parts) {
            Vector source = part.columns()[column];
            Dictionary strings = source.dictionary();
            bytes += length(strings, source.words(part.count()), part.count());
            NotVectorizableException.unless(strings.isUtf8() && bytes <= Batch.MAX_BYTES);
        }
        Dictionary all = Dictionary.flat(Concatenation.STRINGS, filled, (int) bytes);
        for (Part part : parts) {
            Vector source = part.columns()[column];
            copy(source.dictionary(), source.words(part.count()), part, all, ids);
        }
        return all;
    }

    /** Returns whether a path returns the lists of a column in another one too, where they must be the same objects. */
    private boolean isAliased(int column) {
        return parts.stream().anyMatch(part -> {
            Dictionary lists = part.columns()[column].dictionary();
            return lists.size() > 1
                    && Arrays.stream(part.columns())
                                    .filter(other -> other.dictionary() == lists)
                                    .count()
                            > 1;
        });
    }

    private Dictionary copyLists(int column, long[] ids) {
        ListConcatenation all = new ListConcatenation(filled, !isAliased(column));
        for (Part part : parts) {
            all.add(part.columns()[column], part.positions(), part.count(), ids);
        }
        return all.finish();
    }

    /**
     * Copies the first strings of a vector if its dictionary is flat, so that they do not retain all others. Returns their
     * length together, which must not exceed a limit.
     */
    static long detachStrings(Vector ids, int count, long maxLength) {
        Dictionary all = ids.dictionary();
        long length = length(all, ids.words(count), count);
        NotVectorizableException.unless(all.isUtf8() && length <= maxLength);
        if (all.isFlat()) {
            Dictionary own = Dictionary.flat(Concatenation.STRINGS, count, (int) length);
            long[] words = ids.open(count);
            for (int i = 0; i < count; i++) {
                words[i] = words[i] == 0 ? 0 : own.add(all, (int) words[i]);
            }
            ids.use(own);
        }
        return length;
    }

    /** Returns the length of the first strings together. */
    private static long length(Dictionary strings, long[] ids, int count) {
        long bytes = 0;
        for (int row = 0; row < count; row++) {
            bytes += strings.length((int) ids[row]);
        }
        return bytes;
    }

    private void copy(Dictionary strings, long[] ids, Part part, Dictionary all, long[] into) {
        prefetched = strings.exceedsCache() ? strings.prefetch(ids, 0, part.count()) : 0;
        for (int row = 0; row < part.count(); row++) {
            into[part.positions()[row]] = ids[row] == 0 ? 0 : all.add(strings, (int) ids[row]);
        }
    }
}
