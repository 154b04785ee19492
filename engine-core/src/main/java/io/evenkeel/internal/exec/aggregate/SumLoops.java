package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.codegen.LateValues;
import io.evenkeel.internal.codegen.RowValues;
import io.evenkeel.internal.codegen.RowWork;
import io.evenkeel.internal.vector.Vector;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loop that evaluates up to {@link RowWork#MAX_SUMS} fields of a row and adds each to its sum. Consecutive
 * additions to one sum wait for each other, and those to different sums overlap only in a common loop. Stateless.
 */
abstract class SumLoops {

    /**
     * Calls {@link #loop}. The JIT does not inline through a handle that is not a constant. Inlined into its callers, the
     * loop would share their size limit; the fields would then stay calls, and each row would be allocated.
     */
    private final MethodHandle entry = findLoop();

    /**
     * @param moments those of a nullable sum or average of doubles; null for decimals
     * @param offset of those moments in a row of the {@link DoubleStates}
     */
    record Sum(LateValues field, @Nullable Moments moments, int offset) {}

    /** Returns the loop for sums whose fields have the same maker and value function, and for rows of doubles of a width. */
    static SumLoops of(List<Sum> sums, int width) {
        List<Object> identity =
                List.of(sums, width, sums.stream().map(sum -> sum.field().key()).toList());
        LateValues first = sums.get(0).field();
        return first.loops(
                identity,
                SumLoops.class,
                () -> TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of(sums, width)));
    }

    /** Adds rows to the doubles or the {@link GroupedDecimals} of each sum, and to {@code counts} unless it is null. */
    final void addAll(int[] groups, RowValues rows, long @Nullable [] counts, double[] doubles, Object[] states)
            throws Exception {
        try {
            entry.invokeExact(this, groups, rows, counts, doubles, states);
        } catch (Exception | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    abstract void loop(int[] groups, RowValues rows, long @Nullable [] counts, double[] doubles, Object[] states)
            throws Exception;

    private static MethodHandle findLoop() {
        MethodType type = MethodType.methodType(
                void.class, int[].class, RowValues.class, long[].class, double[].class, Object[].class);
        try {
            return MethodHandles.lookup().findVirtual(SumLoops.class, "loop", type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the loop of sums is missing", e);
        }
    }

    /** The class that is copied for each list of sums. The JIT treats the components of a record as constants. */
    @SuppressWarnings({"NullAway", "unchecked"}) // unused sums are null; constants keep their types
    static final class Template extends SumLoops {
        private static final List<Sum> SUMS = TemplateClass.constant(MethodHandles.lookup(), 0, List.class);
        private static final int WIDTH = TemplateClass.constant(MethodHandles.lookup(), 1, Integer.class);
        private static final Sum SUM0 = sum(0);
        private static final Sum SUM1 = sum(1);
        private static final Sum SUM2 = sum(2);
        private static final Sum SUM3 = sum(3);
        private static final Sum SUM4 = sum(4);
        private static final Sum SUM5 = sum(5);
        private static final Sum SUM6 = sum(6);
        private static final Sum SUM7 = sum(7);

        private static Sum sum(int index) {
            return index < SUMS.size() ? SUMS.get(index) : null;
        }

        @Override
        void loop(int[] groups, RowValues rows, long[] counts, double[] doubles, Object[] states) throws Exception {
            Vector[] columns = rows.columns();
            int row = 0;
            try {
                for (int end = rows.size(); row < end; row++) {
                    Object value =
                            SUM0.field().value().apply(SUM0.field().assembler().make(columns, rows.positions[row]));
                    int group = GroupedAccumulator.id(groups[row]);
                    add(SUM0, term(SUM0, value), doubles, states, 0, group);
                    add(SUM1, term(SUM1, value), doubles, states, 1, group);
                    add(SUM2, term(SUM2, value), doubles, states, 2, group);
                    add(SUM3, term(SUM3, value), doubles, states, 3, group);
                    add(SUM4, term(SUM4, value), doubles, states, 4, group);
                    add(SUM5, term(SUM5, value), doubles, states, 5, group);
                    add(SUM6, term(SUM6, value), doubles, states, 6, group);
                    add(SUM7, term(SUM7, value), doubles, states, 7, group);
                    if (counts != null) {
                        counts[group]++;
                    }
                }
            } catch (Exception e) {
                rows.combining(row);
                throw e;
            }
        }

        /** Apart from {@link #add}: the JIT does not inline a method that it has compiled to much code on its own. */
        private static Object term(Sum sum, Object value) throws Exception {
            return sum == null || sum.field().input() == null
                    ? value
                    : sum.field().input().apply(value);
        }

        private static void add(Sum sum, Object term, double[] doubles, Object[] states, int index, int group) {
            if (sum == null) {
                return;
            }
            int at = group * WIDTH + sum.offset();
            if (sum.moments() == Moments.SUM) {
                doubles[at] += RowWork.summand((Double) term);
            } else if (sum.moments() == Moments.COUNTED_SUM) {
                doubles[at] += RowWork.summand((Double) term);
                doubles[at + 1] += term == null ? 0 : 1;
            } else {
                ((GroupedDecimals) states[index]).add(group, term);
            }
        }
    }
}
