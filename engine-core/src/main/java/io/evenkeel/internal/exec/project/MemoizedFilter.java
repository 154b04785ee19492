package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.ComponentReads.Reads;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.vector.Vector;
import java.util.BitSet;
import java.util.Optional;

/**
 * Remembers what a pure filter returns for each value, if the columns that it reads can have only few: dates, enums and the entries of a
 * dictionary. The values are identified by {@link KeyNumbers}. Confined to the task's thread.
 */
final class MemoizedFilter implements Prefilter.Marker {

    /** The table then takes 1 MB. */
    private static final int MAX_BITS = 20;

    /** It stops when the calls exceed this number by a quarter of the rows. */
    private static final int FREE_CALLS = 1 << 13;

    /** An entry of the table is 0 until the filter has been called for its number. */
    private static final int KNOWN = 2;

    private static final int PASSES = 1;

    private final SerializablePredicate<Object> filter;
    private final RecordLoops records;
    private final BitSet read;
    private final RowAssembler assembler;
    private KeyNumbers numbers;
    private byte[] table = {};
    private long rows;
    private long calls;
    private boolean hasFailed;

    private MemoizedFilter(SerializablePredicate<Object> filter, RecordLoops records, BitSet read, KeyNumbers numbers) {
        this.filter = filter;
        this.records = records;
        this.read = read;
        this.assembler = records.assembler(read);
        this.numbers = numbers;
    }

    /** Returns the marker for rows like these; empty also if the filter reads only numbers, as a call then costs less than a lookup. */
    static Optional<Prefilter.Marker> of(ColumnRows rows, SerializablePredicate<Object> filter) {
        RecordLoops records = rows.records();
        Reads reads = records.reads().of(filter);
        BitSet read = reads.components();
        if (read == null || !reads.isPure() || !records.form().createsObjects(read)) {
            return Optional.empty();
        }
        return number(records, read, rows.columns(), rows.end())
                .map(numbers -> new MemoizedFilter(filter, records, read, numbers));
    }

    private static Optional<KeyNumbers> number(RecordLoops records, BitSet read, Vector[] columns, int count) {
        return KeyNumbers.of(read, records.form(), columns, count, MAX_BITS);
    }

    @Override
    public boolean mark(Vector[] columns, int count, long[] into) {
        if (hasFailed || calls > FREE_CALLS + rows / 4 || !prepare(columns, count)) {
            return false;
        }
        rows += count;
        numbers.number(columns, count, into);
        assembler.preload(columns);
        for (int row = lookUp(table, into, 0, count); row < count; row = lookUp(table, into, row, count)) {
            int number = (int) into[row];
            calls++;
            try {
                table[number] = (byte) (KNOWN | (filter.test(assembler.make(columns, row)) ? PASSES : 0));
            } catch (Throwable e) {
                hasFailed = true; // it fails again in the pipeline, which reports the row
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean isExact() {
        return true;
    }

    /** Makes the numbering and the table apply to some vectors, and returns whether that is possible. */
    private boolean prepare(Vector[] columns, int count) {
        if (table.length > 0 && numbers.fits(columns, count)) {
            return true;
        }
        Optional<KeyNumbers> others = number(records, read, columns, count);
        if (others.isPresent()) {
            numbers = others.get();
            table = new byte[1 << numbers.bits()];
        }
        return others.isPresent();
    }

    /** Replaces numbers with marks up to the first unknown one, and returns its row, or else the count. */
    private static int lookUp(byte[] table, long[] numbers, int from, int count) {
        for (int row = from; row < count; row++) {
            int entry = table[(int) numbers[row]];
            if (entry == 0) {
                return row;
            }
            numbers[row] = entry & PASSES;
        }
        return count;
    }
}
