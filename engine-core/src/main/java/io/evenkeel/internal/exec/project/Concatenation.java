package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codec.Codec;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Joins strings on their bytes. Confined to the task's thread. */
final class Concatenation implements ColumnFunction {
    static final Codec<Object> STRINGS =
            CodecRegistry.forImmutable(String.class).orElseThrow();

    private final int[] parts;
    private final Vector result = new Vector();

    private byte[] joined = {};

    private Concatenation(ExpressionCompiler compiler, List<Value> operands) {
        this.parts = operands.stream().mapToInt(compiler::word).toArray();
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression expression) {
        return expression.name().equals(Expression.CONCAT) || expression.name().equals("String.concat")
                ? MemoizedStep.compile(
                        compiler, expression, String.class, new Concatenation(compiler, expression.operands()))
                : null;
    }

    @Override
    public Vector[] compute(Vector[] registers, int rows, int[] positions, int count) {
        Dictionary[] strings = new Dictionary[parts.length];
        long[][] ids = new long[parts.length][];
        long longest = 0;
        for (int i = 0; i < parts.length; i++) {
            strings[i] = registers[parts[i]].dictionary();
            ids[i] = registers[parts[i]].words(rows);
            longest += strings[i].longest();
            NotVectorizableException.unless(strings[i].isUtf8() && longest * count <= Batch.MAX_BYTES);
        }
        joined = joined.length < longest ? new byte[(int) longest] : joined;
        Dictionary all = Dictionary.flat(STRINGS, count, (int) longest * count);
        long[] into = result.open(rows);
        for (int i = 0; i < count; i++) {
            into[positions[i]] = all.add(joined, 0, joinRow(strings, ids, positions[i]));
        }
        result.use(all);
        return new Vector[] {result};
    }

    private int joinRow(Dictionary[] strings, long[][] ids, int row) {
        int end = 0;
        for (int i = 0; i < strings.length; i++) {
            int start = end;
            end = strings[i].append((int) ids[i][row], joined, start);
            // A low surrogate may complete a pair, which has another encoding than its halves.
            NotVectorizableException.unless(
                    end == start || joined[start] != (byte) 0xED || joined[start + 1] < (byte) 0xB0);
        }
        return end;
    }
}
