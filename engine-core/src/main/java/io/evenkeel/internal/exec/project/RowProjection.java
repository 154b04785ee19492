package io.evenkeel.internal.exec.project;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.ConstantClasses;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RecordLoops;
import io.evenkeel.internal.codegen.RowAssembler;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.Vector;
import java.util.Arrays;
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
    private final @Nullable ComputedColumns computed;
    private @Nullable FunctionEvaluator evaluator;
    private @Nullable BatchProjection projection;
    private @Nullable Batch target;
    private @Nullable RowAssembler assembler;

    private RowProjection(
            RecordLoops records,
            RowForm form,
            SerializableFunction<Object, Object> function,
            @Nullable ComputedColumns computed) {
        this.function = function;
        this.computed = computed;
        this.records = records;
        this.form = form;
        this.hasObjects = Arrays.stream(form.types())
                .anyMatch(type ->
                        type != null && !type.isPrimitive() && !type.isEnum() && !ConstantClasses.isValue(type));
    }

    /** Returns the projection for rows like these; empty if the function is impure or computes mutable values. */
    public static Optional<RowProjection> of(ColumnRows rows, SerializableFunction<Object, Object> function) {
        RecordLoops records = rows.records();
        return rows.isMapped()
                ? Optional.empty()
                : Optional.ofNullable(records.reads().of(function).part())
                        .map(form -> new RowProjection(records, form, function, null))
                        .or(() -> records.computed(function, rows.columns().length)
                                .map(more ->
                                        new RowProjection(records, more.rows().form(), function, more)));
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
                        .map(form -> new RowProjection(records, form, function, null));
    }

    /** Returns the layout of the results if the function only rearranges columns; otherwise null. */
    @Nullable
    RowForm copiedForm() {
        return computed == null ? form : null;
    }

    /** Returns whether it computes an object such as a string for each row. */
    public boolean makesObjects() {
        return computed != null && !computed.areNumbers();
    }

    /** Returns the function's result for the row at a position. */
    public Object make(ColumnRows rows, int place) throws Exception {
        assembler = assembler == null ? (computed == null ? records.on(form) : records).assembler() : assembler;
        assembler.preload(rows.columns());
        Object made = assembler.make(rows.columns(), place);
        return computed == null ? made : function.apply(made);
    }

    /**
     * Projects the rows at one or more positions into a batch. Returns false if they have to be added one at a time.
     */
    public boolean project(ColumnRows rows, int[] positions, int count, Batch into) {
        if (projection == null || into != target) {
            projection = projectionInto(into);
        }
        Vector[] columns = rows.columns();
        if (computed != null) {
            evaluator = evaluator == null ? new FunctionEvaluator(records, function, computed) : evaluator;
            columns = evaluator.evaluate(columns, rows.end(), positions, count, true);
        }
        boolean isTaken = columns != null && projection.take(columns, positions, count);
        into.size(isTaken ? count : 0);
        return isTaken;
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
