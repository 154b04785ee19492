package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies one of the {@link StringKernels}, and calls the method for the strings that it cannot take. Confined to the task's thread. */
final class StringCall implements ColumnFunction {
    private static final int LETTERS = 26;

    private final StringKernels.Kernel kernel;

    /** Null if the kernel takes any string for which the operation does not fail. */
    private final MemoizedCall.@Nullable Operand method;

    private final int strings;
    private final int first;
    private final int second;
    private final boolean returnsStrings;

    /** The first of the letters whose case changes; 0 for none. */
    private final int firstLetter;

    private final Vector result = new Vector();
    private int lastLength;

    private StringCall(ExpressionCompiler compiler, Expression call, StringKernels.Kernel kernel) {
        this.kernel = kernel;
        this.strings = compiler.word(call.operands().get(0));
        this.first = integer(compiler, call.operands(), 1);
        this.second = integer(compiler, call.operands(), 2);
        this.method = call.method() == null ? null : MemoizedCall.invocation(compiler, call, new ArrayList<>());
        this.returnsStrings = call.type() == String.class;
        this.firstLetter =
                call.name().equals("String.toUpperCase") ? 'a' : call.name().equals("String.toLowerCase") ? 'A' : 0;
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        StringKernels.Kernel kernel = StringKernels.of(call);
        return kernel == null ? null : MemoizedStep.compile(compiler, call, new StringCall(compiler, call, kernel));
    }

    private static int integer(ExpressionCompiler compiler, List<Value> operands, int index) {
        return index < operands.size() && operands.get(index).type() == int.class
                ? compiler.word(operands.get(index))
                : compiler.program.constant(0);
    }

    @Override
    public Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        Dictionary values = registers[strings].dictionary();
        NotVectorizableException.unless(values.isUtf8() && (long) values.longest() * count <= Batch.MAX_BYTES);
        Dictionary made =
                returnsStrings ? Dictionary.flat(Concatenation.STRINGS, count, lastLength + lastLength / 8) : null;
        long[] ids = registers[strings].words(rows);
        long[] firsts = registers[first].words(rows);
        long[] seconds = registers[second].words(rows);
        long[] into = result.open(rows);
        for (int i = 0; i < count; i++) {
            int row = positions[i];
            int id = (int) ids[row];
            long word = method == null || values.isAscii(id)
                    ? kernel.apply(values.array(), values.start(id), values.start(id + 1), (int) firsts[row], (int)
                            seconds[row])
                    : StringKernels.DECLINED;
            into[row] = word == StringKernels.DECLINED
                    ? call(registers, row, made)
                    : made == null ? word : add(values.array(), word, made);
        }
        lastLength = made == null ? 0 : made.start(made.size());
        result.use(made);
        return new Vector[] {result};
    }

    private int add(byte[] source, long range, Dictionary made) {
        int id = made.add(source, (int) (range >>> Integer.SIZE), (int) range);
        if (firstLetter != 0) {
            changeCase(made.array(), made.start(id), made.start(id + 1));
        }
        return id;
    }

    private void changeCase(byte[] ascii, int start, int end) {
        int at = start;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            Words.set(ascii, at, changeCase(Words.get(ascii, at)));
        }
        for (; at < end; at++) {
            ascii[at] = (byte) changeCase(ascii[at]);
        }
    }

    /** An addition sets the high bit of each character from some code on, and the bit of the case is two below it. */
    private long changeCase(long characters) {
        long fromFirst = characters + (0x80 - firstLetter) * Words.ONES;
        long afterLast = characters + (0x80 - firstLetter - LETTERS) * Words.ONES;
        return characters ^ ((fromFirst & ~afterLast & Words.HIGH_BITS) >>> 2);
    }

    private long call(Vector[] registers, int row, @Nullable Dictionary made) {
        if (method == null) {
            throw new NotVectorizableException();
        }
        Object value = method.get(registers, row);
        return made != null
                ? made.add(value)
                : value instanceof Character letter ? (long) letter : ((Number) value).longValue();
    }
}
