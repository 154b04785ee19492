package io.evenkeel.internal.vector;

import java.util.BitSet;

/**
 * Substitutes for the strings of columns that a function only passes on to its result, or compares with null. The
 * function gets the same object for every string of such a column, and a {@link VectorWriter} that is given this object
 * copies the bytes from the column. No {@code String} is created, whichever branch the function takes. Immutable.
 */
public final class Placeholders {
    /** The placeholders of no columns. */
    public static final Placeholders NONE = new Placeholders(new BitSet());

    private final int[] columns;
    private final String[] strings;
    private final Dictionary[] dictionaries;

    /** Creates a placeholder for each of some columns of strings. */
    public Placeholders(BitSet columns) {
        this.columns = columns.stream().toArray();
        this.strings = new String[this.columns.length];
        this.dictionaries = new Dictionary[strings.length];
        for (int i = 0; i < strings.length; i++) {
            strings[i] = String.valueOf(new char[] {'?'}); // a new object, which no function can have
            dictionaries[i] = Dictionary.of(null);
            dictionaries[i].addObject(strings[i]);
        }
    }

    /** Returns the vectors that the function reads instead of the first rows of the given ones. */
    public Vector[] substitute(Vector[] vectors, int rows) {
        Vector[] substituted = columns.length == 0 ? vectors : vectors.clone();
        for (int i = 0; i < columns.length; i++) {
            Vector source = vectors[columns[i]];
            Vector substitute = new Vector();
            substitute.use(dictionaries[i]);
            substitute.fill(1);
            if (source.hasZero(rows)) {
                long[] ids = source.words(rows);
                long[] isPresent = substitute.open(rows);
                for (int row = 0; row < rows; row++) {
                    isPresent[row] = Long.signum(ids[row]);
                }
            }
            substituted[columns[i]] = substitute;
        }
        return substituted;
    }

    /** Returns the column for which a value stands, or -1 if it is no placeholder. */
    @SuppressWarnings("ReferenceEquality") // a placeholder is known by its identity
    int columnOf(Object value) {
        for (int i = 0; i < strings.length; i++) {
            if (value == strings[i]) {
                return columns[i];
            }
        }
        return -1;
    }
}
