package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.LogicalType;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.record.Primitives;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.PrimitiveKind;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.internal.vector.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies one of the {@link StringKernels} or {@link ParseKernels}, and calls the method for the strings that it cannot
 * take. Confined to the task's thread.
 */
final class StringCall implements ColumnFunction {
    /** The strings of a scan's batch fit, although it ends only after they have reached its limit. */
    static final int MAX_BYTES = 2 * Batch.MAX_BYTES;

    private static final int LETTERS = 26;
    private static final int ROWS_PER_CALL = 4;

    private final StringKernels.Kernel kernel;
    /** The kernel of a method for strings that are not ASCII; null if there is none. */
    private final StringKernels.@Nullable Kernel utf8Kernel;

    /** Which word of a logical type it computes. */
    private final boolean isSecondWord;

    /** Null for an operator. Its kernel gets any string, and declines the row by declining that. */
    private final CallTree.@Nullable Operand method;

    private final DeclinedRows declined;
    private final VectorProgram program;
    private final int strings;
    private final int first;
    private final int second;
    private final boolean returnsStrings;

    /** The first of the letters whose case changes; 0 for none. */
    private final int firstLetter;

    private final Vector result = new Vector();
    private int lastLength;

    /** A call costs more than the whole function does per row, so it gives up if this balance of calls against rows gets too high. */
    private long excessCalls;

    private StringCall(
            ExpressionCompiler compiler, Expression call, StringKernels.Kernel kernel, boolean isSecondWord) {
        this.isSecondWord = isSecondWord;
        this.kernel = kernel;
        this.utf8Kernel = Utf8Kernels.of(call, kernel);
        this.declined = compiler.resources.declined;
        this.program = compiler.program;
        this.strings = compiler.word(TimeParsers.parserOf(call).operands().get(0));
        this.first = integer(compiler, call.operands(), 1);
        this.second = integer(compiler, call.operands(), 2);
        this.method = call.method() == null ? null : interpreted(new CallTree(compiler, call));
        this.returnsStrings = call.type() == String.class;
        this.firstLetter =
                call.name().equals("String.toUpperCase") ? 'a' : call.name().equals("String.toLowerCase") ? 'A' : 0;
    }

    private static CallTree.Operand interpreted(CallTree tree) {
        CallTree.Operand call = tree.interpreted();
        Vector[] inputs = new Vector[tree.width()];
        return (registers, row) -> {
            tree.gather(registers, inputs);
            return call.get(inputs, row);
        };
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        StringKernels.Kernel kernel = StringKernels.of(call);
        List<StringKernels.Kernel> kernels = kernel == null ? ParseKernels.of(call) : List.of(kernel);
        if (kernels.isEmpty()) {
            return null;
        }
        Class<?> type = Primitives.unbox(call.type());
        Optional<LogicalType> logical = LogicalType.of(type);
        List<RowForm.Column> words = new ArrayList<>();
        for (StringKernels.Kernel each : kernels) {
            words.add(MemoizedStep.compile(
                    compiler,
                    TimeParsers.parserOf(call),
                    logical.isPresent() ? long.class : type,
                    new StringCall(compiler, call, each, !words.isEmpty())));
        }
        return logical.isPresent()
                ? compiler.logical(
                        type, words.get(0).number(), words.get(words.size() - 1).number())
                : words.get(0);
    }

    private static int integer(ExpressionCompiler compiler, List<Value> operands, int index) {
        return index < operands.size() && operands.get(index).type() == int.class
                ? compiler.word(operands.get(index))
                : compiler.program.constant(0);
    }

    @Override
    public Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        Dictionary values = registers[strings].dictionary();
        NotVectorizableException.unless(excessCalls <= Batch.MAX_ROWS);
        excessCalls -= rows / ROWS_PER_CALL;
        NotVectorizableException.unless(values.isUtf8());
        Dictionary made =
                returnsStrings ? Dictionary.flat(Concatenation.STRINGS, count, lastLength + lastLength / 8) : null;
        long[] ids = registers[strings].words(rows);
        if (made != null && firstLetter != 0 && values.isFlat() && values.size() <= 2 * count && values.isAllAscii()) {
            return changeCaseOfAll(values, ids, rows, made);
        }
        long[] firsts = registers[first].words(rows);
        long[] seconds = registers[second].words(rows);
        long[] into = result.open(rows);
        for (int i = 0; i < count; i++) {
            int row = positions[i];
            int id = (int) ids[row];
            int before = positions[Math.max(0, i - 1)];
            if (i > 0
                    && id == ids[before]
                    && firsts[row] == firsts[before]
                    && seconds[row] == seconds[before]
                    && !declined.contains(program.positions()[before])) {
                into[row] = into[before]; // as for the elements of one row after an unnest
                continue;
            }
            StringKernels.Kernel chosen = method == null || values.isAscii(id) ? kernel : utf8Kernel;
            long word = chosen == null
                    ? StringKernels.DECLINED
                    : chosen.apply(values.array(), values.start(id), values.start(id + 1), (int) firsts[row], (int)
                            seconds[row]);
            into[row] = word == StringKernels.DECLINED
                    ? call(registers, row, made)
                    : made == null ? word : add(values.array(), word, made);
            NotVectorizableException.unless(made == null || made.start(made.size()) <= MAX_BYTES);
        }
        lastLength = made == null ? 0 : made.start(made.size());
        result.use(made);
        return new Vector[] {result};
    }

    /** Changes all entries of a dictionary in one pass over its bytes. The ids stay the same. */
    private Vector[] changeCaseOfAll(Dictionary values, long[] ids, int rows, Dictionary made) {
        NotVectorizableException.unless(values.start(values.size()) <= MAX_BYTES);
        made.addAll(values);
        lastLength = made.start(made.size());
        changeCase(made.array(), 0, lastLength);
        System.arraycopy(ids, 0, result.open(rows), 0, rows);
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
        Object value = tryCall(registers, row);
        if (value == null) {
            declined.add(program.positions()[row]);
            return made == null ? 0 : made.add("");
        } else if (made != null) {
            return made.add(value);
        }
        return LogicalType.ofValue(value)
                .map(type -> isSecondWord ? type.second(value) : type.first(value))
                .orElseGet(() ->
                        PrimitiveKind.of(Primitives.unbox(value.getClass())).word(value));
    }

    /** Returns null if the call fails, or its row is declined already. */
    private @Nullable Object tryCall(Vector[] registers, int row) {
        if (method == null || declined.contains(program.positions()[row])) {
            return null;
        }
        excessCalls++;
        try {
            return method.get(registers, row);
        } catch (NotVectorizableException e) {
            return null;
        }
    }
}
