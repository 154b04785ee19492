package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Positions;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts the lists of several paths through a function into one dictionary. {@link ComputedLists} like the first stay in
 * child vectors, and any others become objects. Confined to the task's thread.
 */
final class ListConcatenation {
    private final Dictionary all;
    private final boolean keepsVectors;

    /** Null until the first computed lists are added. */
    private @Nullable ComputedLists result;

    private @Nullable MergedResults elements;
    private int size;

    ListConcatenation(int lists, boolean keepsVectors) {
        this.keepsVectors = keepsVectors;
        this.all = Dictionary.flat(null, lists, 0);
    }

    /** Adds the first lists of a vector, and stores their new ids at some positions. */
    void add(Vector source, int[] positions, int count, long[] into) {
        Dictionary lists = source.dictionary();
        long[] ids = source.words(count);
        if (keepsVectors
                && lists.listElements() instanceof ComputedLists child
                && (result == null || result.isLike(child))) {
            int[] picks = lists.elementPositions(ids, count);
            if (picks != null) {
                int end = size;
                ComputedLists target = addElements(child, picks);
                for (int row = 0; row < count; row++) {
                    end += lists.length((int) ids[row]);
                    into[positions[row]] = ids[row] == 0 ? 0 : all.addList(end, target);
                }
                return;
            }
        }
        for (int row = 0; row < count; row++) {
            Object list = lists.value((int) ids[row]);
            into[positions[row]] = list == null ? 0 : all.addObject(list);
        }
    }

    /** Appends some elements, and returns the lists that will have them. */
    private ComputedLists addElements(ComputedLists child, int[] picks) {
        if (result == null || elements == null) {
            elements = new MergedResults(List.of(child.records().form().types()));
            result = new ComputedLists(child.records(), child.isMutable());
        }
        int[] targets = new int[picks.length];
        Positions.ascend(size, picks.length, targets);
        elements.add(Vector.picked(child.rows().columns(), picks, picks.length), targets, picks.length);
        size += picks.length;
        return result;
    }

    /** Returns the dictionary. */
    Dictionary finish() {
        if (result != null && elements != null) {
            result.complete(elements.merge(size), size);
        }
        return all;
    }
}
