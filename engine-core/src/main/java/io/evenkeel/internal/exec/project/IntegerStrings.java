package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the decimal digits of integers, as {@code String.valueOf}, {@code %d} and {@code %08d} do. Confined to the
 * task's thread.
 */
final class IntegerStrings implements ColumnFunction {
    private static final int MAX_LENGTH = 20;
    private static final Pattern CONVERSION = Pattern.compile("%(?:0([1-9]|1\\d|20))?d");

    private final int numbers;
    private final int minLength;
    private final byte[] digits = new byte[MAX_LENGTH];
    private final Vector result = new Vector();

    private IntegerStrings(int numbers, int minLength) {
        this.numbers = numbers;
        this.minLength = minLength;
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        List<Value> operands = call.operands();
        Class<?> type = operands.isEmpty()
                ? void.class
                : Primitives.unbox(operands.get(0).type());
        int minLength = type == int.class || type == long.class ? minLength(call.name(), operands) : -1;
        return minLength < 0
                ? null
                : MemoizedStep.compile(
                        compiler, call, String.class, new IntegerStrings(compiler.word(operands.get(0)), minLength));
    }

    /** Returns -1 if the call prints anything else. */
    private static int minLength(String name, List<Value> operands) {
        if (!name.equals("FormatCalls.convert")) {
            return operands.size() == 1
                            && Set.of("String.valueOf", "Integer.toString", "Long.toString")
                                    .contains(name)
                    ? 0
                    : -1;
        }
        Matcher conversion = CONVERSION.matcher((String) ExpressionCompiler.literal(operands.get(1)));
        Locale locale = operands.size() > 2
                ? (Locale) ExpressionCompiler.literal(operands.get(2))
                : Locale.getDefault(Locale.Category.FORMAT);
        return conversion.matches() && String.format(locale, "%d", -10).equals("-10")
                ? Integer.parseInt(Objects.requireNonNullElse(conversion.group(1), "0"))
                : -1;
    }

    @Override
    public Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        Dictionary strings = Dictionary.flat(Concatenation.STRINGS, count, count * Long.BYTES);
        long[] values = registers[numbers].words(rows);
        long[] into = result.open(rows);
        for (int i = 0; i < count; i++) {
            int start = write(values[positions[i]]);
            into[positions[i]] = strings.add(digits, start, MAX_LENGTH - start);
        }
        result.use(strings);
        return new Vector[] {result};
    }

    /** Writes a number to the end of the buffer, and returns where it starts. */
    private int write(long number) {
        int start = MAX_LENGTH;
        int minDigits = Math.max(1, number < 0 ? minLength - 1 : minLength);
        for (long rest = number; rest != 0 || MAX_LENGTH - start < minDigits; rest /= 10) {
            digits[--start] = (byte) ('0' + Math.abs(rest % 10));
        }
        if (number < 0) {
            digits[--start] = '-';
        }
        return start;
    }
}
