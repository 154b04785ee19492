package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.record.Sink;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The loop that does steps with records of columns and gives a sink what is left of them. Each list of steps has a class of its
 * own for that, as {@link WorkLoops} have: records of which a step keeps nothing are not made, and what no step reads is not
 * looked at. Stateless.
 */
public abstract class StepLoops {

    public StepLoops() {}

    /**
     * Loops for such steps, at least one.
     *
     * @param given makes the rows that go on; null for what the last step gave
     */
    public static StepLoops of(List<RowWork.Step> steps, @Nullable ColumnCode given) {
        return TemplateClass.instance(
                MethodHandles.lookup(), Template.class, List.of(new StepCode(steps), Optional.ofNullable(given)));
    }

    /**
     * Goes through the rows from one place up to another.
     *
     * @return the place behind the last row; the complement of it if the sink said "enough"
     */
    public abstract int push(Object[] columns, int from, int to, Sink<? super Object> sink) throws FailedRowException;

    /** What each class of loops is a copy of. */
    @SuppressWarnings("NullAway") // rows may be null; functions are not, where there are so many
    static final class Template extends StepLoops {

        private static final StepCode STEPS = TemplateClass.constant(MethodHandles.lookup(), 0, StepCode.class);

        @SuppressWarnings("unchecked") // as it was given
        private static final @Nullable ColumnCode GIVEN =
                ((Optional<ColumnCode>) TemplateClass.constant(MethodHandles.lookup(), 1, Optional.class)).orElse(null);

        private static final int COUNT = STEPS.count();
        private static final @Nullable ColumnCode MAKE0 = STEPS.maker(0);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION0 = STEPS.function(0);
        private static final @Nullable SerializablePredicate<Object> CONDITION0 = STEPS.condition(0);
        private static final @Nullable ColumnCode MAKE1 = STEPS.maker(1);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION1 = STEPS.function(1);
        private static final @Nullable SerializablePredicate<Object> CONDITION1 = STEPS.condition(1);
        private static final @Nullable ColumnCode MAKE2 = STEPS.maker(2);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION2 = STEPS.function(2);
        private static final @Nullable SerializablePredicate<Object> CONDITION2 = STEPS.condition(2);
        private static final @Nullable ColumnCode MAKE3 = STEPS.maker(3);
        private static final @Nullable SerializableFunction<Object, Object> FUNCTION3 = STEPS.function(3);
        private static final @Nullable SerializablePredicate<Object> CONDITION3 = STEPS.condition(3);

        @Override
        public int push(Object[] columns, int from, int to, Sink<? super Object> sink) throws FailedRowException {
            int at = from;
            try {
                for (; at < to; at++) {
                    Object row = MAKE0.make(columns, at);
                    if (CONDITION0 != null) {
                        if (!CONDITION0.test(row)) {
                            continue;
                        }
                    } else {
                        row = FUNCTION0.apply(row);
                    }
                    if (COUNT > 1) {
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
                    if (COUNT > 2) {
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
                    if (COUNT > 3) {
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
                    if (!sink.accept(GIVEN == null ? row : GIVEN.make(columns, at))) {
                        return ~(at + 1);
                    }
                }
            } catch (Throwable e) {
                throw new FailedRowException(at, e);
            }
            return to;
        }
    }
}
