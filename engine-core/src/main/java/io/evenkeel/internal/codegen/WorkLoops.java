package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.internal.vector.Vector;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The loop that runs filter and map steps over vectors. It then either evaluates the rest of a {@link RowWork} or
 * passes the row to a sink. Each combination of functions has its own copy of a template class, in which they are
 * constants. The JIT therefore inlines them, eliminates the row objects, and skips the columns that are not read.
 * Stateless.
 */
public abstract class WorkLoops {

    WorkLoops() {}

    /**
     * Returns the loop for some work.
     *
     * @param called the functions that the loop calls
     * @param given creates the rows after the steps; null if they are the results of the last step
     */
    static WorkLoops of(RowWork work, WorkPlan.Called called, @Nullable RowAssembler given) {
        return TemplateClass.instance(
                MethodHandles.lookup(),
                Template.class,
                List.of(Optional.ofNullable(given), work, called, new StepCode(work.steps())));
    }

    /** Returns the loop that only applies steps and passes the remaining rows to a sink. */
    static WorkLoops ofSteps(List<RowWork.Step> steps, @Nullable RowAssembler given) {
        return of(RowWork.ofSteps(steps), new WorkPlan.Called(false, false, List.of(), true), given);
    }

    /** Stores the positions, keys and inputs of the rows in a range that pass the steps. */
    public final void run(Vector[] columns, int from, int to, RowValues into) throws FailedRowException {
        loop(columns, from, to, into, null);
    }

    /**
     * Passes the rows in a range through the steps of {@link #ofSteps} to a sink.
     *
     * @return the position after the last row, or its complement if the sink wants no more
     */
    public final int push(Vector[] columns, int from, int to, Sink<? super Object> sink) throws FailedRowException {
        return loop(columns, from, to, null, sink);
    }

    abstract int loop(Vector[] columns, int from, int to, @Nullable RowValues into, @Nullable Sink<? super Object> sink)
            throws FailedRowException;

    /**
     * The template of which each loop class is a copy. Each function has a field, since list elements are not
     * constants.
     */
    @SuppressWarnings("NullAway") // rows may be null; functions within the count are not
    static final class Template extends WorkLoops {

        @SuppressWarnings("unchecked") // as it was given
        private static final @Nullable RowAssembler GIVEN = ((Optional<RowAssembler>)
                        TemplateClass.constant(MethodHandles.lookup(), 0, Optional.class))
                .orElse(null);

        private static final RowWork WORK = TemplateClass.constant(MethodHandles.lookup(), 1, RowWork.class);
        private static final WorkPlan.Called CALLED =
                TemplateClass.constant(MethodHandles.lookup(), 2, WorkPlan.Called.class);
        private static final StepCode STEP = TemplateClass.constant(MethodHandles.lookup(), 3, StepCode.class);
        private static final int STEPS = STEP.count();
        private static final int MARK = STEP.mark();
        private static final int INPUTS = WORK.inputs().size();
        private static final boolean PUSHES = CALLED.pushes();

        private static final SerializableFunction<Object, Object> KEY = WORK.key();
        private static final SerializableFunction<Object, Object> VALUE = WORK.value();
        private static final boolean HAS_KEY = CALLED.key();
        private static final boolean HAS_VALUE = CALLED.value();
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION0 = STEP.function(0);
        private static final @Nullable SerializablePredicate<Object> CONDITION0 = STEP.condition(0);
        private static final @Nullable RowAssembler MAKE0 = STEP.assembler(0);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION1 = STEP.function(1);
        private static final @Nullable SerializablePredicate<Object> CONDITION1 = STEP.condition(1);
        private static final @Nullable RowAssembler MAKE1 = STEP.assembler(1);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION2 = STEP.function(2);
        private static final @Nullable SerializablePredicate<Object> CONDITION2 = STEP.condition(2);
        private static final @Nullable RowAssembler MAKE2 = STEP.assembler(2);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION3 = STEP.function(3);
        private static final @Nullable SerializablePredicate<Object> CONDITION3 = STEP.condition(3);
        private static final @Nullable RowAssembler MAKE3 = STEP.assembler(3);
        private static final @Nullable SerializableFunction<Object, Object> INPUT0 = input(0);
        private static final RowWork.Kind KIND0 = kind(0);
        private static final boolean HAS_INPUT0 = isCalled(0);
        private static final @Nullable SerializableFunction<Object, Object> INPUT1 = input(1);
        private static final RowWork.Kind KIND1 = kind(1);
        private static final boolean HAS_INPUT1 = isCalled(1);
        private static final @Nullable SerializableFunction<Object, Object> INPUT2 = input(2);
        private static final RowWork.Kind KIND2 = kind(2);
        private static final boolean HAS_INPUT2 = isCalled(2);
        private static final @Nullable SerializableFunction<Object, Object> INPUT3 = input(3);
        private static final RowWork.Kind KIND3 = kind(3);
        private static final boolean HAS_INPUT3 = isCalled(3);
        private static final @Nullable SerializableFunction<Object, Object> INPUT4 = input(4);
        private static final RowWork.Kind KIND4 = kind(4);
        private static final boolean HAS_INPUT4 = isCalled(4);
        private static final @Nullable SerializableFunction<Object, Object> INPUT5 = input(5);
        private static final RowWork.Kind KIND5 = kind(5);
        private static final boolean HAS_INPUT5 = isCalled(5);

        private static @Nullable SerializableFunction<Object, Object> input(int input) {
            return input < INPUTS ? WORK.inputs().get(input).function() : null;
        }

        private static RowWork.Kind kind(int input) {
            return input < INPUTS ? WORK.inputs().get(input).kind() : RowWork.Kind.CALLED;
        }

        private static boolean isCalled(int input) {
            return input < INPUTS && CALLED.inputs().get(input);
        }

        private static long[] longs(RowValues into, int input) {
            return INPUTS == 0 ? null : into.longs(Math.min(input, INPUTS - 1));
        }

        private static double[] doubles(RowValues into, int input) {
            return INPUTS == 0 ? null : into.doubles(Math.min(input, INPUTS - 1));
        }

        @Override
        int loop(Vector[] columns, int from, int to, RowValues into, Sink<? super Object> sink)
                throws FailedRowException {
            STEP.preload(columns);
            if (GIVEN != null && (PUSHES || HAS_KEY || HAS_VALUE)) {
                GIVEN.preload(columns);
            }
            long[] longs0 = longs(into, 0);
            double[] doubles0 = doubles(into, 0);
            long[] longs1 = longs(into, 1);
            double[] doubles1 = doubles(into, 1);
            long[] longs2 = longs(into, 2);
            double[] doubles2 = doubles(into, 2);
            long[] longs3 = longs(into, 3);
            double[] doubles3 = doubles(into, 3);
            long[] longs4 = longs(into, 4);
            double[] doubles4 = doubles(into, 4);
            long[] longs5 = longs(into, 5);
            double[] doubles5 = doubles(into, 5);

            long[] marks = MARK == RowWork.Step.UNMARKED ? null : columns[MARK].words(to);
            int count = 0;
            int at = from;
            try {
                for (; at < to; at++) {
                    if (MARK != RowWork.Step.UNMARKED && marks[at] == 0) {
                        continue;
                    }
                    Object row = null;
                    if (STEPS > 0) {
                        if (MAKE0 != null) {
                            row = MAKE0.make(columns, at);
                        }
                        if (CONDITION0 != null) {
                            if (!CONDITION0.test(row)) {
                                continue;
                            }
                        } else {
                            row = FUNCTION0.apply(row);
                        }
                    }
                    if (STEPS > 1) {
                        if (MAKE1 != null) {
                            row = MAKE1.make(columns, at);
                        }
                        if (CONDITION1 != null) {
                            if (!CONDITION1.test(row)) {
                                continue;
                            }
                        } else {
                            row = FUNCTION1.apply(row);
                        }
                    }
                    if (STEPS > 2) {
                        if (MAKE2 != null) {
                            row = MAKE2.make(columns, at);
                        }
                        if (CONDITION2 != null) {
                            if (!CONDITION2.test(row)) {
                                continue;
                            }
                        } else {
                            row = FUNCTION2.apply(row);
                        }
                    }
                    if (STEPS > 3) {
                        if (MAKE3 != null) {
                            row = MAKE3.make(columns, at);
                        }
                        if (CONDITION3 != null) {
                            if (!CONDITION3.test(row)) {
                                continue;
                            }
                        } else {
                            row = FUNCTION3.apply(row);
                        }
                    }
                    if (GIVEN != null && (PUSHES || HAS_KEY || HAS_VALUE)) {
                        row = GIVEN.make(columns, at);
                    }
                    if (PUSHES) {
                        if (!sink.accept(row)) {
                            return ~(at + 1);
                        }
                        continue;
                    }
                    into.positions[count] = at;
                    if (HAS_KEY) {
                        putKey(KEY.apply(row), into, count);
                    }
                    Object value = HAS_VALUE ? VALUE.apply(row) : row;
                    if (HAS_INPUT0) {
                        take(KIND0, 0, INPUT0 == null ? value : INPUT0.apply(value), into, longs0, doubles0, count);
                    }
                    if (HAS_INPUT1) {
                        take(KIND1, 1, INPUT1 == null ? value : INPUT1.apply(value), into, longs1, doubles1, count);
                    }
                    if (HAS_INPUT2) {
                        take(KIND2, 2, INPUT2 == null ? value : INPUT2.apply(value), into, longs2, doubles2, count);
                    }
                    if (HAS_INPUT3) {
                        take(KIND3, 3, INPUT3 == null ? value : INPUT3.apply(value), into, longs3, doubles3, count);
                    }
                    if (HAS_INPUT4) {
                        take(KIND4, 4, INPUT4 == null ? value : INPUT4.apply(value), into, longs4, doubles4, count);
                    }
                    if (HAS_INPUT5) {
                        take(KIND5, 5, INPUT5 == null ? value : INPUT5.apply(value), into, longs5, doubles5, count);
                    }
                    count++;
                }
            } catch (Throwable e) {
                throw new FailedRowException(at, e);
            }
            if (!PUSHES) {
                into.size = count;
            }
            return to;
        }

        /** Unboxes an integer key at once, so that the JIT can eliminate its box. */
        private static void putKey(@Nullable Object key, RowValues into, int row) {
            if (key instanceof Integer integer) {
                putNumber(integer, RowValues.INTEGER, into, row);
                into.integerKeys++;
            } else if (key instanceof Long number) {
                putNumber(number, RowValues.LONG, into, row);
                into.longKeys++;
            } else {
                into.keyKinds[row] = RowValues.OBJECT;
                into.keyObjects[row] = key;
            }
        }

        private static void putNumber(long number, byte kind, RowValues into, int row) {
            into.keyNumbers[row] = number;
            into.keyKinds[row] = kind;
        }

        private static void take(
                RowWork.Kind kind,
                int input,
                @Nullable Object value,
                RowValues into,
                long[] longs,
                double[] doubles,
                int row) {
            if (kind == RowWork.Kind.DOUBLE) {
                doubles[row] = (double) value;
            } else if (kind == RowWork.Kind.SUMMAND) {
                doubles[row] = RowWork.summand((Double) value);
            } else if (kind == RowWork.Kind.LONG) {
                if (value instanceof Long number) {
                    longs[row] = number;
                } else {
                    into.putOther(input, row, value);
                }
            } else if (kind != RowWork.Kind.CALLED) {
                into.putOther(input, row, DetachedRows.detach(value));
            }
        }
    }
}
