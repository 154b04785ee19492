package io.evenkeel.internal.exec.project;

import io.evenkeel.internal.codegen.ComponentReads.Reads;
import io.evenkeel.internal.codegen.FailedRowException;
import io.evenkeel.internal.codegen.KeyNumbers;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.codegen.WorkPlan;
import io.evenkeel.internal.vector.Vector;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a {@link RowWork} on a batch, one function at a time. All its functions are pure, so the order of calls is
 * not observable, and a key can be computed once per combination of its inputs. Confined to the task's thread.
 */
public final class ColumnWork {

    private final RecordLoops records;
    private final RowWork work;
    private final WorkPlan plan;
    private final ComputedInputs inputs;
    private final List<SeparateInput> separate;

    /** Creates rows with the components that the key function reads; null until a key is needed. */
    private @Nullable RowAssembler keyInput;

    /** Identifies the keys that are not computed; null if all are. */
    private @Nullable KeyNumbers numbers;

    private ColumnWork(RecordLoops records, RowWork work, WorkPlan plan, @Nullable KeyNumbers numbers) {
        this.records = records;
        this.work = work;
        this.plan = plan;
        this.inputs = new ComputedInputs(records, work, plan);
        this.separate = plan.further().stream()
                .map(input -> new SeparateInput(input, work))
                .toList();
        this.numbers = numbers;
    }

    /**
     * Returns the evaluator for rows like these; empty unless all functions are pure and capture only constants.
     *
     * @param wantsNumbers whether keys may be memoised by {@link KeyNumbers}, which pays if they repeat
     */
    public static Optional<ColumnWork> of(ColumnRows rows, RowWork work, boolean wantsNumbers) {
        RecordLoops records = rows.records();
        KeyNumbers numbers = wantsNumbers ? numbers(rows, work).orElse(null) : null;
        return records.plan(work, rows.isMapped(), numbers != null)
                .map(plan -> new ColumnWork(records, work, plan, numbers));
    }

    /** Returns the evaluator for a caller that needs no keys, or projects them itself. */
    public static Optional<ColumnWork> withoutKeys(ColumnRows rows, RowWork work) {
        return rows.records()
                .plan(work, rows.isMapped(), true)
                .map(plan -> new ColumnWork(rows.records(), work, plan, null));
    }

    private static Optional<KeyNumbers> numbers(ColumnRows rows, RowWork work) {
        if (rows.isMapped() || !rows.reads().rules().eliminatesCalls()) {
            return Optional.empty();
        }
        Reads key = rows.records().reads().of(work.key());
        int maxBits = key.given() == Object.class ? Long.SIZE : KeyNumbers.FEW_BITS;
        return key.components() != null && key.isPure()
                ? KeyNumbers.of(key.components(), rows.records().form(), rows.columns(), rows.end(), maxBits)
                : Optional.empty();
    }

    /** Returns whether it numbers keys instead of computing them. */
    public boolean numbersKeys() {
        return numbers != null;
    }

    /** Returns whether it applies to rows that are {@linkplain ColumnRows#isLike like} those that it was created for. */
    public boolean takes(ColumnRows rows) {

        KeyNumbers present = numbers;
        if (present != null && !present.fits(rows.columns(), rows.end())) {
            numbers = numbers(rows, work).orElse(null);
        }
        return present == null || numbers != null;
    }

    /** Evaluates a range of rows. */
    public void run(ColumnRows rows, int start, int count, RowValues into) throws FailedRowException {
        Vector[] columns = rows.columns();
        int from = rows.place(start);
        into.clear();
        if (plan.loops() != null) {
            plan.loops().run(columns, from, from + count, into);
        } else if (work.steps().isEmpty()) {
            into.takeAll(from, count);
        } else {
            into.takeMarked(columns[work.steps().get(0).mark()].words(from + count), from, count);
        }
        plan.copied().copy(columns, into);
        inputs.leave(rows, into);
        for (SeparateInput input : separate) {
            input.run(rows, into);
        }
        into.measure();
        KeyNumbers present = numbers;
        if (present != null) {
            present.number(columns, into.positions, into.size, into.keyNumbers);
            RowAssembler assembler = keyInput != null
                    ? keyInput
                    : records.assembler(Objects.requireNonNull(records.reads().components(work.key())));
            keyInput = assembler;
            into.numberKeys(present, place -> work.key().apply(assembler.make(columns, place)));
        }
    }
}
