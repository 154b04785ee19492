package io.evenkeel.internal.codegen;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.codegen.RowForm.Made;
import io.evenkeel.internal.lambda.ClassScopedCache;
import io.evenkeel.internal.lambda.FunctionKey;
import io.evenkeel.internal.lambda.LastUsed;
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
 * The loops that take records of one class apart into columns, and make them of columns. Each record class has a class of
 * loops of its own, made from one template: to the compiler of the JVM the components are constants there, so that it
 * copies them without a call, and does not make a record that nobody keeps. Thread-safe.
 */
public abstract class RecordLoops implements ClassScopedCache.Key {

    /** Kept with each record class, so that its loops go when it goes. */
    private static final ClassValue<Optional<RecordLoops>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<RecordLoops> computeValue(Class<?> type) {
            return define(type);
        }
    };

    /** Not fields of the loops: those of {@code Pair} would keep the classes of every program alive. */
    private static final ClassScopedCache<Optional<WorkPlan>> WORKS = new ClassScopedCache<>();

    private static final ClassScopedCache<RecordLoops> OTHER_FORMS = new ClassScopedCache<>();
    private static final ClassScopedCache<WorkLoops> STEPS = new ClassScopedCache<>();
    private static final ClassScopedCache<Optional<ComputedColumns>> COMPUTED = new ClassScopedCache<>();

    private static final int MAX_MAKERS = 64;

    /** What makes records of some components only. */
    @GuardedBy("itself")
    private final Map<BitSet, ColumnCode> makers = new LastUsed<>(MAX_MAKERS);

    /** Made when the first record is taken apart. */
    private volatile @Nullable ComponentStore store;

    public RecordLoops() {}

    /** Those of a class; none if it is no record class, or one whose constructor does more than assign the components. */
    public static Optional<RecordLoops> of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Returns the loops for rows of a form. */
    public static RecordLoops of(RowForm form) {
        return of(form instanceof Made made && made.valueType().isRecord() ? made.valueType() : Pair.class)
                .orElseThrow()
                .on(form);
    }

    private static Optional<RecordLoops> define(Class<?> type) {
        return RecordShape.isPlain(type) && !RecordShape.of(type).components().isEmpty()
                ? Optional.of(define(Made.of(RecordShape.of(type)), ColumnRules.DEFAULT))
                : Optional.empty();
    }

    private static RecordLoops define(RowForm form, ColumnRules rules) {
        return TemplateClass.instance(
                MethodHandles.lookup(), Template.class, List.of(form, ColumnCode.of(form, null, rules), rules));
    }

    /** The loops for rows of another form that are made of the same columns, and perhaps of others beside them. */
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

    /** The same for what a function makes of each row, if that is all in the columns; nothing if it has to be called. */
    public Optional<RecordLoops> after(SerializableFunction<Object, Object> function) {
        return Optional.ofNullable(reads().of(function).part()).map(this::on);
    }

    /**
     * How that is done on records of the class; empty unless all its functions are pure and hold only constants.
     *
     * @param isMapped whether the rows are what the last step gave, and not in the columns
     * @param areKeysNumbered whether keys are told apart without being made
     */
    public Optional<WorkPlan> plan(RowWork work, boolean isMapped, boolean areKeysNumbered) {
        return work.identity()
                .flatMap(identity -> WORKS.get(
                        List.of(this, identity, isMapped, areKeysNumbered),
                        () -> WorkPlan.of(this, work, isMapped, areKeysNumbered)));
    }

    /**
     * The loops that do steps; none where their functions hold something that may change.
     *
     * @param given makes the rows that go on, null for what the last step gave
     */
    public Optional<WorkLoops> steps(List<RowWork.Step> wanted, @Nullable ColumnCode given) {
        return RowWork.identity(wanted)
                .map(identity -> STEPS.get(
                        List.of(this, identity, Optional.ofNullable(given)), () -> WorkLoops.ofSteps(wanted, given)));
    }

    /** Makes records of which somebody looks at some components only: the others are empty, or 0. */
    public ColumnCode maker(BitSet components) {
        BitSet wanted = (BitSet) components.clone();
        synchronized (makers) {
            return makers.computeIfAbsent(wanted, unknown -> ColumnCode.of(form(), wanted, reads().rules()));
        }
    }

    /** What a function gives as more columns behind so many; nothing if it does more than compute. */
    public Optional<ComputedColumns> computed(SerializableFunction<Object, Object> function, int columns) {
        return FunctionKey.of(function)
                .flatMap(key ->
                        COMPUTED.get(List.of(this, key, columns), () -> ComputedColumns.of(this, function, columns)));
    }

    @Override
    public final List<?> keyParts() {
        return List.of(form());
    }

    /** Makes whole records. */
    public abstract ColumnCode maker();

    /** What functions read of these records. */
    public abstract ComponentReads reads();

    /** How rows are made of the columns. */
    public abstract RowForm form();

    /** The record class, where each component has a column of its own. */
    public RecordShape shape() {
        return ((Made) form()).shape();
    }

    /** Takes such rows apart. */
    public ComponentStore store() {
        ComponentStore known = store;
        if (known == null) {
            known = ComponentStore.of(form());
            store = known;
        }
        return known;
    }

    /** Makes the row at a place. */
    public abstract Object row(Vector[] columns, int at);

    /** Passes rows to a sink. Returns the position after the last one, or its complement if the sink wants no more. */
    public abstract int push(Vector[] columns, int from, int to, Sink<? super Object> sink) throws Exception;

    /** What each class of loops is a copy of. */
    static final class Template extends RecordLoops {

        private static final RowForm FORM = TemplateClass.constant(MethodHandles.lookup(), 0, RowForm.class);
        private static final ColumnCode CODE = TemplateClass.constant(MethodHandles.lookup(), 1, ColumnCode.class);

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
        public ColumnCode maker() {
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
