package io.evenkeel.internal.format.csv;

import io.evenkeel.internal.format.csv.CsvState.ByteClass;
import io.evenkeel.internal.vector.ByteSearch;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state transitions of a byte range, computed for all start states at once by table lookups.
 *
 * <p>A range is a function from states to states. Bytes extend it, and only a few functions can occur, so they are
 * numbered and the extension of each by each class of byte is a table. This lets the pieces of a file be scanned in
 * parallel; composed in order, they yield the state at each boundary. (Ladner and Fischer, "Parallel prefix
 * computation", 1980.)
 *
 * <p>A function is packed into a long: four bits for each state, the state that it leads to. Immutable.
 */
final class CsvTransitions {

    private static final CsvState[] STATES = CsvState.values();
    private static final ByteClass[] CLASSES = ByteClass.values();
    private static final int BITS = 4;

    /** The function of no bytes has the number 0. */
    static final int START = 0;

    private final long[] functions;

    /** The number of function {@code f} extended by class {@code c} is at {@code f * classes + c}. */
    private final int[] extended;

    private final byte[] classOfByte = new byte[256];

    /** Whether quotes are the only bytes of which every occurrence matters. */
    private final boolean hasQuotesOnly;

    private final byte quote;

    CsvTransitions(CsvMarks marks) {
        hasQuotesOnly = marks.escape() == CsvMarks.NONE && !marks.hasBlanks() && marks.comment() == CsvMarks.NONE;
        quote = (byte) marks.quote();
        Set<ByteClass> occurring = EnumSet.noneOf(ByteClass.class);
        for (int i = 0; i < 256; i++) {
            ByteClass byteClass = ByteClass.of((byte) i, marks);
            classOfByte[i] = (byte) byteClass.number();
            occurring.add(byteClass);
        }
        Map<Long, Integer> numbers = new HashMap<>();
        List<Long> known = new ArrayList<>();
        known.add(identity(marks));
        numbers.put(known.get(0), START);
        List<Integer> table = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            for (ByteClass byteClass : CLASSES) {
                long function = occurring.contains(byteClass) ? extend(known.get(i), byteClass) : known.get(i);
                Integer number = numbers.get(function);
                if (number == null) {
                    number = known.size();
                    numbers.put(function, number);
                    known.add(function);
                }
                table.add(number);
            }
        }
        functions = known.stream().mapToLong(Long::longValue).toArray();
        extended = table.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Without a comment character no byte is in a comment, and that state needs no functions of its own. */
    private static long identity(CsvMarks marks) {
        long function = 0;
        for (CsvState state : STATES) {
            boolean isUnreachable = state == CsvState.COMMENT && marks.comment() == CsvMarks.NONE;
            function |= (long) (isUnreachable ? CsvState.PLAIN : state).number() << (BITS * state.number());
        }
        return function;
    }

    private static long extend(long function, ByteClass byteClass) {
        long changed = 0;
        for (CsvState from : STATES) {
            changed |= (long) apply(function, from).next(byteClass).number() << (BITS * from.number());
        }
        return changed;
    }

    /**
     * Returns the number of a function extended by bytes. Of those before the next quote only the last one counts:
     * inside of quotes none changes the state, and elsewhere each but a quote leads to a state that is the same from
     * all others.
     */
    int extend(int number, byte[] bytes, int offset, int length) {
        int at = number;
        int end = offset + length;
        int i = offset;
        while (hasQuotesOnly && end - i >= FieldStops.BLOCK) {
            long quotes = FieldStops.bitsOf(quote, bytes, i);
            for (long left = 1 | quotes | (quotes >>> 1) | Long.MIN_VALUE; left != 0; left &= left - 1) {
                at = step(at, bytes[i + Long.numberOfTrailingZeros(left)]);
            }
            i += FieldStops.BLOCK;
            if (quotes == 0) {
                int next = ByteSearch.find(quote, bytes, i, end);
                i = Math.max(i, (next < 0 ? end : next) - 1);
            }
        }
        for (; i < end; i++) {
            at = step(at, bytes[i]);
        }
        return at;
    }

    private int step(int number, byte value) {
        return extended[number * CLASSES.length + classOfByte[value & 0xFF]];
    }

    /** Returns the function with this number, packed. */
    long function(int number) {
        return functions[number];
    }

    /** Returns the state after a range, given the state before it. */
    static CsvState apply(long function, CsvState before) {
        return STATES[(int) (function >>> (BITS * before.number())) & ((1 << BITS) - 1)];
    }
}
