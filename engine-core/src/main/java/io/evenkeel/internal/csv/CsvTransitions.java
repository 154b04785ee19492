package io.evenkeel.internal.csv;

import io.evenkeel.internal.csv.CsvState.ByteClass;
import io.evenkeel.internal.text.ByteSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a stretch of bytes does to the state before it, for all states at once, by looking up bytes in a table.
 *
 * <p>A stretch is a function from states to states. Bytes extend it, and only a few functions can come up, so they are
 * numbered and the extension of each by each class of byte is a table. This lets the pieces of a file be looked at side by
 * side; put together in order, they tell the state at each cut. (Ladner and Fischer, "Parallel prefix computation", 1980.)
 *
 * <p>A function is packed into an int: three bits for each state, the state that it leads to. Immutable.
 */
final class CsvTransitions {

    private static final CsvState[] STATES = CsvState.values();
    private static final ByteClass[] CLASSES = ByteClass.values();
    private static final int BITS = 3;

    /** The function of no bytes has the number 0. */
    static final int START = 0;

    private final int[] functions;

    /** The number of function {@code f} extended by class {@code c} stands at {@code f * classes + c}. */
    private final int[] extended;

    private final byte[] classOfByte = new byte[256];

    /** Whether quotes are the only marks of which each may count. */
    private final boolean hasQuotesOnly;

    private final byte quote;

    CsvTransitions(CsvMarks marks) {
        hasQuotesOnly = marks.escape() == CsvMarks.NONE && !marks.hasBlanks();
        quote = (byte) marks.quote();
        for (int i = 0; i < 256; i++) {
            classOfByte[i] = (byte) ByteClass.of((byte) i, marks).number();
        }
        Map<Integer, Integer> numbers = new HashMap<>();
        List<Integer> known = new ArrayList<>();
        known.add(identity());
        numbers.put(identity(), START);
        List<Integer> table = new ArrayList<>();
        for (int i = 0; i < known.size(); i++) {
            for (ByteClass byteClass : CLASSES) {
                int function = extend(known.get(i), byteClass);
                Integer number = numbers.get(function);
                if (number == null) {
                    number = known.size();
                    numbers.put(function, number);
                    known.add(function);
                }
                table.add(number);
            }
        }
        functions = known.stream().mapToInt(Integer::intValue).toArray();
        extended = table.stream().mapToInt(Integer::intValue).toArray();
    }

    private static int identity() {
        int function = 0;
        for (CsvState state : STATES) {
            function |= state.number() << (BITS * state.number());
        }
        return function;
    }

    private static int extend(int function, ByteClass byteClass) {
        int changed = 0;
        for (CsvState from : STATES) {
            changed |= apply(function, from).next(byteClass).number() << (BITS * from.number());
        }
        return changed;
    }

    /**
     * The number of a function extended by bytes. Of those before the next quote only the last one counts: inside of quotes none
     * changes the state, and elsewhere each but a quote leads to a state that is the same from all others.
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

    /** The function with this number, packed. */
    int function(int number) {
        return functions[number];
    }

    /** The state behind a stretch, by the state before it. */
    static CsvState apply(int function, CsvState before) {
        return STATES[(function >>> (BITS * before.number())) & ((1 << BITS) - 1)];
    }
}
