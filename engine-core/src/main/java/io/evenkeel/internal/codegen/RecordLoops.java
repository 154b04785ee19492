package io.evenkeel.internal.codegen;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.codegen.RowForm.Struct;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.LruCache;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import io.evenkeel.record.Pair;
import java.lang.invoke.MethodHandles;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The generated code for one {@link RowForm}, and the cache of the loops that run user functions on its rows. Each form
 * has its own copy of a template class. The JIT sees its code as a constant, inlines it, and eliminates row objects
 * that do not escape. Thread-safe.
 */
public abstract class RecordLoops implements ClassScopedCache.Key {

    /** Stored with each record class, so that the loops are unloaded with it. */
    private static final ClassValue<Optional<RecordLoops>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<RecordLoops> computeValue(Class<?> type) {
            return define(type);
        }
    };

    /**
     * These caches are not instance fields, because those of {@code Pair} would keep the classes of every program
     * alive.
     */
    private static final ClassScopedCache<Optional<WorkPlan>> WORKS = new ClassScopedCache<>();

    private static final ClassScopedCache<RecordLoops> OTHER_FORMS = new ClassScopedCache<>();
    private static final ClassScopedCache<WorkLoops> STEPS = new ClassScopedCache<>();
    private static final ClassScopedCache<Optional<ComputedColumns>> COMPUTED = new ClassScopedCache<>();

    private static final int MAX_ASSEMBLERS = 64;

    /** The code that creates rows from only some columns. */
    @GuardedBy("itself")
    private final Map<BitSet, RowAssembler> assemblers = new LruCache<>(MAX_ASSEMBLERS);

    /** Generated when the first row is stored. */
    private volatile @Nullable RowShredder store;

    public RecordLoops() {}

    /**
     * Returns the loops with one column per component; empty unless the class is a record whose constructor only
     * assigns.
     */
    public static Optional<RecordLoops> of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns the loops for rows of a form. */
    public static RecordLoops of(RowForm form) {
        return of(form instanceof Struct made && made.valueType().isRecord() ? made.valueType() : Pair.class)
                .orElseThrow()
                .on(form);
    }

    private static Optional<RecordLoops> define(Class<?> type) {
        return RecordShape.isPlain(type) && !RecordShape.of(type).components().isEmpty()
                ? Optional.of(define(Struct.of(RecordShape.of(type)), ColumnRules.DEFAULT))
                : Optional.empty();
    }

    private static RecordLoops define(RowForm form, ColumnRules rules) {
        return TemplateClass.instance(
                MethodHandles.lookup(), Template.class, List.of(form, RowAssembler.of(form, null, rules), rules));
    }

    /** Returns the loops for another form over the same or more columns. */
    public RecordLoops on(RowForm other) {
        return on(other, reads().rules());
    }

    /** Returns the loops for a layout of these columns under other optimizer rules. */
    public RecordLoops on(RowForm other, ColumnRules rules) {
        if (other.equals(form()) && rules.equals(reads().rules())) {
            return this;
        }
        return OTHER_FORMS.get(List.of(this, other, rules), () -> define(other, rules));
    }

    /** Returns the loops for the results of a function that only rearranges columns; empty if it has to be called. */
    public Optional<RecordLoops> after(SerializableFunction<Object, Object> function) {
        if (function instanceof FormProjection known && reads().rules().eliminatesCalls()) {
            return known.project(form()).map(this::on);
        }
        return Optional.ofNullable(reads().of(function).part()).map(this::on);
    }

    /**
     * Returns the plan for some work; empty unless all its functions are pure and capture only constants.
     *
     * @param isMapped whether the rows are the results of the last step, and are not stored in the columns
     * @param areKeysNumbered whether the loop need not compute the keys
     */
    public Optional<WorkPlan> plan(RowWork work, boolean isMapped, boolean areKeysNumbered) {
        return work.identity()
                .flatMap(identity -> WORKS.get(
                        List.of(this, identity, isMapped, areKeysNumbered),
                        () -> WorkPlan.of(this, work, isMapped, areKeysNumbered)));
    }

    /**
     * Returns the loop that applies steps; empty if a function captures mutable state.
     *
     * @param given creates the rows that are passed on, or is null if they are the results of the last step
     */
    public Optional<WorkLoops> steps(List<RowWork.Step> wanted, @Nullable RowAssembler given) {
        return RowWork.ofSteps(wanted)
                .identity()
                .map(identity -> STEPS.get(
                        List.of(this, identity, Optional.ofNullable(given)), () -> WorkLoops.ofSteps(wanted, given)));
    }

    /** Returns the code that creates rows from some columns only. The other parts are null or 0. */
    public RowAssembler assembler(BitSet components) {
        BitSet wanted = (BitSet) components.clone();
        synchronized (assemblers) {
            return assemblers.computeIfAbsent(wanted, unknown -> RowAssembler.of(form(), wanted, reads().rules()));
        }
    }

    /** Returns a function's results as columns after the first {@code columns}; empty if it is impure. */
    public Optional<ComputedColumns> computed(SerializableFunction<Object, Object> function, int columns) {
        return FunctionKey.withSharedVariables(function)
                .flatMap(key ->
                        COMPUTED.get(List.of(this, key, columns), () -> ComputedColumns.of(this, function, columns)));
    }

    @Override
    public final List<?> keyParts() {
        return List.of(form());
    }

    /** Returns the code that creates whole rows. */
    public abstract RowAssembler assembler();

    /** Returns the analysis of functions on these rows. */
    public abstract ComponentReads reads();

    /** Returns how rows are created from the columns. */
    public abstract RowForm form();

    /** Returns the record class of the rows, which must be records. */
    public RecordShape shape() {
        return ((Struct) form()).shape();
    }

    /** Returns the code that writes such rows into columns. */
    public RowShredder store() {
        RowShredder known = store;
        if (known == null) {
            known = RowShredder.of(form());
            store = known;
        }
        return known;
    }

    /** Creates the row at a position. */
    public abstract Object row(Vector[] columns, int at);

    /** Passes rows to a sink. Returns the position after the last one, or its complement if the sink wants no more. */
    public abstract int push(Vector[] columns, int from, int to, Sink<? super Object> sink) throws Exception;

    /** The template of which each class of loops is a copy. */
    static final class Template extends RecordLoops {

        private static final RowForm FORM = TemplateClass.constant(MethodHandles.lookup(), 0, RowForm.class);
        private static final RowAssembler CODE = TemplateClass.constant(MethodHandles.lookup(), 1, RowAssembler.class);

        private static final ComponentReads READS =
                new ComponentReads(FORM, TemplateClass.constant(MethodHandles.lookup(), 2, ColumnRules.class));

        @Override
        public ComponentReads reads() {
            return READS;
        }

        @Override
        public RowForm form() {
            return FORM;
        }

        @Override
        public RowAssembler assembler() {
            return CODE;
        }

        @Override
        public Object row(Vector[] columns, int at) {
            return CODE.make(columns, at);
        }

        @Override
        public int push(Vector[] columns, int from, int to, Sink<? super Object> sink) throws Exception {
            CODE.preload(columns);
            for (int at = from; at < to; at++) {
                if (!sink.accept(row(columns, at))) {
                    return ~(at + 1);
                }
            }
            return to;
        }
    }
}
