package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codegen.RowForm.Column;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.Trace;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.record.Primitives;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Maps the {@linkplain LambdaAnalyzer analysis} of functions onto the columns of one row layout. Immutable. */
public final class ComponentReads {

    private final RowForm form;
    private final ColumnRules rules;

    /**
     * The columns that a function reads.
     *
     * @param components the columns that are read; null if all may be
     * @param copied the column that it returns, possibly widened; negative if it does more
     * @param given the class as which it returns that column: a box, or {@code Object} for a column of objects
     * @param isPure whether the function is deterministic and free of side effects
     * @param part the layout of the result if the function only rearranges columns; otherwise null
     */
    public record Reads(
            @Nullable BitSet components,
            int copied,
            Class<?> given,
            boolean isPure,
            @Nullable RowForm part) {

        static final Reads ALL = new Reads(null, -1, Object.class, false, null);

        static Reads of(@Nullable BitSet components, boolean isPure) {
            return new Reads(components, -1, Object.class, isPure, null);
        }

        /** Returns whether the function only rearranges columns. */
        boolean isPart() {
            return part != null;
        }
    }

    public ComponentReads(RowForm form, ColumnRules rules) {
        this.form = form;
        this.rules = rules;
    }

    /** Returns the instance for a record class; empty if its constructor does more than assign the components. */
    public static Optional<ComponentReads> of(Class<?> record) {
        return RecordLoops.of(record).map(RecordLoops::reads);
    }

    /** Returns the union of two sets of columns, where null stands for all. */
    public static @Nullable BitSet union(@Nullable BitSet some, @Nullable BitSet others) {
        if (some == null || others == null) {
            return null;
        }
        BitSet all = (BitSet) some.clone();
        all.or(others);
        return all;
    }

    public RowForm form() {
        return form;
    }

    public ColumnRules rules() {
        return rules;
    }

    /** Returns the columns that a function reads; null if it may read all. */
    public @Nullable BitSet components(Object function) {
        return of(function).components();
    }

    /** Returns whether a function is deterministic and free of side effects on these rows. */
    public boolean isPure(Object function) {
        return LambdaAnalyzer.analyze(function, form).isPure();
    }

    /** Returns the function that declares these parts as the only ones read; empty if all components are read. */
    public Optional<PrunedComponents> some(PartsRead read) {
        BitSet found = columns(read);
        Class<?> record = form.valueType();
        return found.cardinality() == form.parts().size()
                ? Optional.empty()
                : Optional.of(new PrunedComponents(Type.getInternalName(record), found));
    }

    private BitSet columns(PartsRead read) {
        BitSet found = new BitSet();
        form.addColumns(rules.prunes() ? read : PartsRead.ALL, found);
        return found;
    }

    /** Returns the columns that are both in a set and among the parts read. Null stands for all. */
    @Nullable
    public BitSet both(@Nullable BitSet some, PartsRead read) {
        BitSet found = columns(read);
        if (some != null) {
            found.and(some);
        }
        return some == null && found.equals(form.columns()) ? null : found;
    }

    /**
     * Returns the layout of the keys of the pairs that a pure function returns, if it copies them from these rows.
     *
     * @param key a function of the pairs, which must be proven to return just their keys
     */
    public Optional<RowForm> copiedKeys(Object function, Object key) {
        return Projection.ofKeys(LambdaAnalyzer.analyze(function, form), form)
                .filter(keys -> !(keys instanceof RowForm.Unread)
                        && keys.equals(of(key, RowForm.Struct.pair(keys, new RowForm.Unread()))
                                .part()));
    }

    /** Returns the columns that a function of these rows reads. */
    public Reads of(Object function) {
        return of(function, form);
    }

    /** Returns the columns read by a function whose input is another layout of the same columns. */
    public Reads of(Object function, RowForm rows) {
        Analysis analysis = LambdaAnalyzer.analyze(function, rows);
        PartsRead read = analysis.read(PartsRead.ALL);
        BitSet columns = null;
        if (rules.prunes() && !(read.isAll() && rows.equals(form) && !(rows instanceof Column))) {
            columns = new BitSet();
            if (!isConstant(function, rows, analysis)) {
                rows.addColumns(read, columns);
            }
        }
        if (!rules.eliminatesCalls() || !analysis.isRemovable()) {
            return Reads.of(columns, analysis.isPure());
        }
        RowForm part = Projection.of(analysis, rows).orElse(null);
        if (part instanceof Column column) {
            Class<?> given = column.type().isPrimitive() ? Primitives.box(column.type()) : Object.class;
            return new Reads(columns, column.number(), given, true, part);
        } else if (analysis.result() instanceof Value.Widened widened
                && rows.find(widened.source()) instanceof Column column) {
            return new Reads(columns, column.number(), widened.type(), true, null);
        }
        return new Reads(columns, -1, Object.class, true, part);
    }

    /** Of a row that is one object, the analysis does not show whether the function tests it for null. A trace does. */
    private static boolean isConstant(Object function, RowForm rows, Analysis analysis) {
        if (!(rows instanceof Column
                && rows.isNullable()
                && analysis.isRemovable()
                && function instanceof SerializableFunction<?, ?> traced)) {
            return false;
        }
        Trace trace = LambdaAnalyzer.trace(traced, rows, List.of());
        return trace.tests().isEmpty()
                && trace.result() instanceof Value.Expression box
                && box.operands().stream().allMatch(Value.Constant.class::isInstance);
    }
}
