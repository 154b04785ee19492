package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Value.Expression;
import io.evenkeel.internal.vector.Dictionary;
import io.evenkeel.internal.vector.Vector;
import org.jspecify.annotations.Nullable;

/** Compares two strings of each row on their bytes. Confined to the task's thread. */
final class StringEquality implements VectorProgram.Step {
    private final int left;
    private final int right;
    private final Vector result = new Vector();

    private StringEquality(int left, int right) {
        this.left = left;
        this.right = right;
    }

    /** Returns null if it is no such operation. */
    static @Nullable RowForm compile(ExpressionCompiler compiler, Expression call) {
        if (!call.signature().equals("String.equals(String,String)")) {
            return null;
        }
        StringEquality step = new StringEquality(
                compiler.word(call.operands().get(0)),
                compiler.word(call.operands().get(1)));
        return new RowForm.Column(compiler.program.add(step), boolean.class);
    }

    @Override
    public Vector run(Vector[] registers, int count) {
        Dictionary strings = registers[left].dictionary();
        Dictionary others = registers[right].dictionary();
        NotVectorizableException.unless(strings.isUtf8() && others.isUtf8());
        long[] ids = registers[left].words(count);
        long[] otherIds = registers[right].words(count);
        long[] into = result.open(count);
        for (int row = 0; row < count; row++) {
            into[row] = strings.isEqual((int) ids[row], others, (int) otherIds[row]) ? 1 : 0;
        }
        return result;
    }
}
