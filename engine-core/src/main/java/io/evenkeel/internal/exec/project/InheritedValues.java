package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.codegen.RowForm.Logical;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;

/**
 * Lets a program read the registers of an earlier one on the same path through a function, so that a value is not
 * computed again after a branch. The later program runs on a subset of the rows, in their order. Confined to the task's
 * thread.
 */
final class InheritedValues {
    private final VectorProgram earlier;
    private final VectorProgram later;

    /** For each row of the later program, its index among those of the earlier one. */
    private int[] indexes = {};

    /** Adds the step that finds the rows. */
    InheritedValues(VectorProgram earlier, VectorProgram later) {
        this.earlier = earlier;
        this.later = later;
        Vector nothing = new Vector();
        later.add((registers, count) -> {
            if (count < earlier.rows()) {
                findRows(count);
            }
            return nothing;
        });
    }

    private void findRows(int count) {
        indexes = indexes.length < count ? new int[Math.max(count, Batch.MAX_ROWS)] : indexes;
        int[] all = earlier.positions();
        int[] wanted = later.positions();
        for (int index = 0, found = 0; found < count; index++) {
            indexes[found] = index;
            found += ((all[index] ^ wanted[found]) - 1) >>> (Integer.SIZE - 1); // 1 if they are equal
        }
    }

    /** Returns the form in the later program of a compiled value of the earlier one. */
    RowForm inherit(RowForm value) {
        return value instanceof Logical logical
                ? new Logical(
                        logical.type(),
                        logical.parts().stream().map(this::gather).toList())
                : gather((Column) value);
    }

    private Column gather(Column register) {
        Vector own = new Vector();
        return new Column(
                later.add((registers, count) -> {
                    Vector source = earlier.register(register.number());
                    if (count == earlier.rows()) {
                        return source;
                    }
                    own.pick(source, indexes, 0, count);
                    return own;
                }),
                register.type());
    }
}
