package io.evenkeel.internal.format.scan;

import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.exec.project.ComparisonKernels;
import io.evenkeel.internal.lambda.Decision;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A test of the rows in the vectors of a {@link ScanLayout}. An instance is confined to one thread. */
@FunctionalInterface
public interface BatchPredicate {

    /** Stores 1 for each of the first rows that passes, and 0 for the others. */
    void mark(Vector[] columns, int count, long[] into);

    /** Returns the test that all rows pass, or none. */
    static BatchPredicate constant(boolean passes) {
        return (columns, count, into) -> Arrays.fill(into, 0, count, passes ? 1 : 0);
    }

    /** Returns the conjunction of some tests, or else their disjunction. */
    static BatchPredicate combined(List<BatchPredicate> tests, boolean isConjunction) {
        Vector buffer = new Vector();
        long flip = isConjunction ? 0 : 1;
        return (columns, count, into) -> {
            long[] marks = buffer.open(count);
            Arrays.fill(into, 0, count, 1 ^ flip);
            for (BatchPredicate test : tests) {
                test.mark(columns, count, marks);
                for (int row = 0; row < count; row++) {
                    into[row] = ((into[row] ^ flip) & (marks[row] ^ flip)) ^ flip;
                }
            }
        };
    }

    /**
     * Returns a comparison of words with a constant, which no null passes; empty if the column has no such words.
     *
     * @param constant as in {@link Decision.Compared}
     * @param sides the bits of {@link Decision}; that for NaN matters only for doubles
     */
    static Optional<BatchPredicate> compared(ScanLayout column, Comparable<?> constant, int sides) {
        int flags = column.form() instanceof RowForm.OrNull nullable ? nullable.number() : -1;
        return ComparisonKernels.of(new Decision.Compared(column.form(), constant, sides))
                .map(kernel -> (columns, count, into) -> {
                    if (!kernel.test(columns, count, into)) {
                        throw new IllegalStateException("a comparison of words was not evaluated");
                    }
                    long[] isPresent = flags < 0 ? into : columns[flags].words(count);
                    for (int row = 0; row < count; row++) {
                        into[row] &= isPresent[row];
                    }
                });
    }

    /** Returns whether the values of a column are entries of a dictionary. */
    static boolean hasDictionary(ScanLayout column) {
        return column.form() instanceof RowForm.Column ids && !ids.type().isPrimitive();
    }

    /** Returns any test of the values of one column. It is called once for each entry of a dictionary. */
    static BatchPredicate ofValues(ScanLayout column, Predicate<@Nullable Object> test) {
        if (hasDictionary(column)) {
            return new ByEntry(((RowForm.Column) column.form()).number(), test);
        }
        RecordLoops values = RecordLoops.of(column.form());
        return (columns, count, into) -> {
            for (int row = 0; row < count; row++) {
                into[row] = test.test(values.row(columns, row)) ? 1 : 0;
            }
        };
    }

    /** Remembers the results for the entries of one dictionary. */
    final class ByEntry implements BatchPredicate {
        private final int column;
        private final Predicate<@Nullable Object> test;
        private @Nullable Dictionary dictionary;

        /** The mark of each entry plus 1; 0 if it is not known. */
        private byte[] results = {};

        private ByEntry(int column, Predicate<@Nullable Object> test) {
            this.column = column;
            this.test = test;
        }

        @Override
        public void mark(Vector[] columns, int count, long[] into) {
            Dictionary values = columns[column].dictionary();
            if (values != dictionary) {
                dictionary = values;
                results = new byte[values.size()];
            } else if (results.length < values.size()) {
                results = Arrays.copyOf(results, 2 * values.size());
            }
            long[] ids = columns[column].words(count);
            for (int row = 0; row < count; row++) {
                int id = (int) ids[row];
                if (results[id] == 0) {
                    results[id] = (byte) (test.test(values.value(id)) ? 2 : 1);
                }
                into[row] = results[id] - 1L;
            }
        }
    }
}
