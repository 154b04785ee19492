package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.PairOfFunctions;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a pure key or value function into a {@link Batch}. The parts that it copies from its input are gathered
 * from their vectors without creating objects. Confined to the task's thread.
 */
public final class RowProjection {
    private final RecordLoops records;
    private final RowForm form;
    private final boolean hasObjects;
    private final SerializableFunction<Object, Object> function;
    /** The functions that fill new columns, in the order of those; none if the result only rearranges columns. */
    private final List<Computation> computations;

    private @Nullable List<FunctionEvaluator> evaluators;
    private @Nullable BatchProjection projection;
    private @Nullable Batch target;
    private @Nullable RowAssembler assembler;

    private record Computation(SerializableFunction<Object, Object> function, ComputedColumns columns) {}

    private RowProjection(
            RecordLoops records,
            RowForm form,
            SerializableFunction<Object, Object> function,
            List<Computation> computations) {
        this.function = function;
        this.computations = computations;
        this.records = records;
        this.form = form;
        this.hasObjects = Arrays.stream(form.types())
                .anyMatch(type ->
                        type != null && !type.isPrimitive() && !type.isEnum() && !ConstantClasses.isValue(type));
    }

    /** Returns the projection for rows like these; empty if the function is impure or computes mutable values. */
    public static Optional<RowProjection> of(ColumnRows rows, SerializableFunction<Object, Object> function) {
        RecordLoops records = rows.records();
        if (rows.isMapped()) {
            return Optional.empty();
        }
        List<Computation> computations = new ArrayList<>();
        return formOf(records, function, rows.columns().length, computations)
                .map(form -> new RowProjection(records, form, function, computations));
    }

    /**
     * Returns the layout of a function's results, and adds what must be computed for it. The fields of a composite key
     * are computed one by one if there are branches: their paths would otherwise multiply, and so would the
     * combinations of their inputs that a memo needs.
     *
     * @param columns the number of columns before all computations
     */
    private static Optional<RowForm> formOf(
            RecordLoops records,
            SerializableFunction<Object, Object> function,
            int columns,
            List<Computation> computations) {
        RowForm copied = records.reads().of(function).part();
        if (copied != null) {
            return Optional.of(copied);
        } else if (function instanceof PairOfFunctions fields
                && FunctionReads.of(function).branches()) {
            return formOf(records, fields.first(), columns, computations)
                    .flatMap(first -> formOf(records, fields.second(), columns, computations)
                            .map(rest -> RowForm.Struct.pair(first, rest)));
        }
        int next = columns
                + computations.stream()
                        .mapToInt(earlier -> earlier.columns().types().size())
                        .sum();
        Optional<ComputedColumns> computed = records.computed(function, next);
        computed.ifPresent(more -> computations.add(new Computation(function, more)));
        return computed.map(more -> more.rows().form());
    }

    /**
     * Returns the projection to the keys of mapped rows, if the last step creates pairs, copies their keys from columns,
     * and {@code key} selects these. The caller must still run that step, which may fail.
     */
    public static Optional<RowProjection> ofMappedKeys(ColumnRows rows, SerializableFunction<Object, Object> key) {
        if (!rows.isMapped()) {
            return Optional.empty();
        }
        RowWork.Step last = rows.steps().get(rows.steps().size() - 1);
        RecordLoops records = last.of();
        SerializableFunction<Object, Object> function = last.function();
        return records == null || function == null
                ? Optional.empty()
                : records.reads()
                        .copiedKeys(function, key)
                        .map(form -> new RowProjection(records, form, function, List.of()));
    }

    /** Returns the layout of the results if the function only rearranges columns; otherwise null. */
    @Nullable
    RowForm copiedForm() {
        return computations.isEmpty() ? form : null;
    }

    /** Returns the number of functions that it evaluates separately. */
    int functions() {
        return computations.size();
    }

    /** Returns whether it computes an object such as a string for each row. */
    public boolean makesObjects() {
        return !computations.stream()
                .allMatch(computation -> computation.columns().areNumbers());
    }

    /** Returns the function's result for the row at a position. */
    public Object make(ColumnRows rows, int place) throws Exception {
        assembler = assembler == null ? (computations.isEmpty() ? records.on(form) : records).assembler() : assembler;
        assembler.preload(rows.columns());
        Object made = assembler.make(rows.columns(), place);
        return computations.isEmpty() ? made : function.apply(made);
    }

    /**
     * Projects the rows at one or more positions into a batch. Returns false if they have to be added one at a time.
     */
    public boolean project(ColumnRows rows, int[] positions, int count, Batch into) {
        if (projection == null || into != target) {
            projection = projectionInto(into);
        }
        Vector[] columns = rows.columns();
        for (FunctionEvaluator evaluator : evaluators()) {
            columns = columns == null ? null : evaluator.evaluate(columns, rows.end(), positions, count, true);
        }
        boolean isTaken = columns != null && projection.take(columns, positions, count);
        into.size(isTaken ? count : 0);
        return isTaken;
    }

    private List<FunctionEvaluator> evaluators() {
        if (evaluators == null) {
            evaluators = new ArrayList<>();
            for (Computation computation : computations) {
                evaluators.add(new FunctionEvaluator(records, computation.function(), computation.columns()));
            }
        }
        return evaluators;
    }

    /** Works like {@link #project}, but leaves keys with objects that a copy may change to a {@code BatchBuilder}. */
    public boolean projectKeys(ColumnRows rows, int[] positions, int count, Batch into) {
        return !(hasObjects && into.rowType().mayHoldObjects()) && project(rows, positions, count, into);
    }

    /** A separate method, so that the JIT does not compile it into the code for each batch. */
    private BatchProjection projectionInto(Batch into) {
        target = into;
        return new BatchProjection(records, form, into);
    }
}
