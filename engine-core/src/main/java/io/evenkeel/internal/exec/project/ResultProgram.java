package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.OrNull;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.lambda.InputShape;
import io.evenkeel.internal.lambda.RowExpressions;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Schema;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Computes the new columns of a function for the rows that take one path through it. Confined to the task's thread. */
final class ResultProgram {
    private final ExpressionCompiler compiler;
    private final int firstColumn;

    /** The register of each new column. */
    private final int[] outputs;

    private final int one;

    /** @param results the form of the results, whose new columns start at {@code firstColumn} */
    ResultProgram(ExpressionCompiler compiler, Trace trace, RowForm results, int firstColumn, int columns) {
        this.compiler = compiler;
        this.firstColumn = firstColumn;
        this.outputs = new int[columns];
        Arrays.fill(outputs, compiler.program.constant(0));
        this.one = compiler.program.constant(1);
        Value result = trace.result();
        if (result == null) {
            throw new NotVectorizableException();
        }
        assign(result, results);
        List<InputShape> tested =
                trace.tests().stream().flatMap(BranchProgram::operands).toList();
        trace.roots().stream().filter(root -> !tested.contains(root)).forEach(compiler::compile);
    }

    /** Returns the new columns of only the rows at some positions. They are valid until the next call. */
    Vector[] run(Vector[] columns, int[] positions, int count) {
        Vector[] registers = compiler.program.run(columns, positions, count);
        Vector[] results = new Vector[outputs.length];
        for (int i = 0; i < results.length; i++) {
            results[i] = registers[outputs[i]];
        }
        return results;
    }

    /** Returns the register of a new column. */
    int output(int column) {
        return outputs[column];
    }

    private boolean isCopied(RowForm target) {
        return target.columns().length() <= firstColumn;
    }

    private void assign(Value value, RowForm target) {
        if (isCopied(target) || value == Value.Special.UNREAD) {
            return;
        }
        if (value == Value.Special.NULL) {
            NotVectorizableException.unless(target.isNullable());
        } else if (value instanceof Value.Selected some) {
            assign(some.value(), target);
        } else if (value instanceof Value.Input input) {
            copy(compiler.find(input), one, target);
        } else if (target instanceof OrNull nullable) {
            NotVectorizableException.unless(value instanceof Value.Struct || !isCopied(nullable.form()));
            outputs[nullable.number() - firstColumn] = one;
            assign(value, nullable.form());
        } else if (value instanceof Value.OptionalOf optional && target instanceof RowForm.OptionalOf form) {
            assign(optional.value(), form.content());
        } else if (value instanceof Value.Struct struct
                && target instanceof Struct
                && struct.type() == target.valueType()) {
            for (int i = 0; i < struct.parts().size(); i++) {
                assign(struct.parts().get(i), target.parts().get(i));
            }
        } else if (value instanceof Value.ListOf list) {
            NotVectorizableException.unless(target.valueType() == List.class
                    && target.parts().size() == list.elements().size());
            for (int i = 0; i < list.elements().size(); i++) {
                assign(list.elements().get(i), target.parts().get(i));
            }
        } else if (target instanceof RowForm.Elements row && row.schema() != null) {
            assignColumns(value, row, row.schema());
        } else {
            store(compiler.compile(value), one, target);
        }
    }

    private void assignColumns(Value row, RowForm.Elements target, Schema schema) {
        NotVectorizableException.unless(
                RowExpressions.schemaOf(row, compiler.rows::find).equals(Optional.of(schema)));
        for (int i = 0; i < schema.size(); i++) {
            Value column = RowExpressions.columnOf(row, schema.column(i).name(), Value.Input::column);
            assign(Objects.requireNonNull(column), target.parts().get(i));
        }
    }

    /** Copies a part of the input, which is null where the register {@code isPresent} is 0. */
    private void copy(RowForm source, int isPresent, RowForm target) {
        if (isCopied(target)) {
            return;
        }
        if (source instanceof RowForm.Unread) {
            NotVectorizableException.unless(target.isNullable() || target instanceof Column);
        } else if (source instanceof OrNull nullable) {
            int flag = compiler.program.load(nullable.number());
            if (!target.isNullable()) {
                compiler.program.require(flag, 1, 1);
            }
            copy(nullable.form(), masked(flag, isPresent), target);
        } else if (target instanceof OrNull nullable) {
            NotVectorizableException.unless(!source.isNullable());
            outputs[nullable.number() - firstColumn] = isPresent;
            copy(source, isPresent, nullable.form());
        } else if (haveSameParts(source, target)) {
            for (int i = 0; i < source.parts().size(); i++) {
                copy(source.parts().get(i), isPresent, target.parts().get(i));
            }
        } else {
            store(compiler.load(source), isPresent, target);
        }
    }

    private static boolean haveSameParts(RowForm source, RowForm target) {
        if (source instanceof RowForm.Elements && target instanceof RowForm.Elements) {
            return source.schema() != null && source.schema().equals(target.schema());
        }
        return (source instanceof Struct || source instanceof RowForm.OptionalOf)
                && source.getClass() == target.getClass()
                && source.valueType() == target.valueType();
    }

    private void store(RowForm registers, int isPresent, RowForm target) {
        NotVectorizableException.unless(
                registers.getClass() == target.getClass() && registers.valueType() == target.valueType());
        if (registers instanceof Column register) {
            outputs[((Column) target).number() - firstColumn] = masked(register.number(), isPresent);
        }
        for (int i = 0; i < registers.parts().size(); i++) {
            store(registers.parts().get(i), isPresent, target.parts().get(i));
        }
    }

    /** The words of a null are 0. */
    private int masked(int register, int isPresent) {
        return isPresent == one ? register : compiler.program.mask(register, isPresent);
    }
}
