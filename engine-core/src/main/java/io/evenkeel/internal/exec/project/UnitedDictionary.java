package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.IdentityHashMap;

/** Holds the entries of a few small dictionaries of strings, which may grow, and translates their ids. Confined to the task's thread. */
final class UnitedDictionary {
    private static final int MAX_SOURCES = 32;
    private static final int MAX_BYTES = 1 << 20;

    private final Dictionary dictionary = Dictionary.of(Concatenation.STRINGS);
    private final IdentityHashMap<Dictionary, int[]> translations = new IdentityHashMap<>();

    Dictionary dictionary() {
        return dictionary;
    }

    /** Copies the new entries of a dictionary. Returns false if its rows do not share them, or there is no room. */
    boolean include(Dictionary source) {
        int[] known = translations.get(source);
        if (source.size() == 1 || source == dictionary || (known != null && known.length == source.size())) {
            return true;
        } else if (source.isFlat()
                || !source.isUtf8()
                || translations.size() == MAX_SOURCES
                || dictionary.bytes() + source.bytes() > MAX_BYTES) {
            return false;
        }
        int[] ids = known == null ? new int[source.size()] : Arrays.copyOf(known, source.size());
        for (int id = known == null ? 1 : known.length; id < ids.length; id++) {
            ids[id] = dictionary.add(source, id);
        }
        translations.put(source, ids);
        return true;
    }

    /** Stores the ids here of the first strings of a vector, whose dictionary was included, at some positions. */
    void translate(Vector strings, int[] positions, int count, long[] into) {
        int[] known = translations.getOrDefault(strings.dictionary(), new int[1]);
        long[] ids = strings.words(count);
        boolean isOwn = strings.dictionary() == dictionary; // as for the variables of a fold
        for (int row = 0; row < count; row++) {
            into[positions[row]] = isOwn ? ids[row] : known[(int) ids[row]];
        }
    }
}
