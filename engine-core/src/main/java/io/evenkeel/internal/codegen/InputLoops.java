package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.TemplateClass;
import io.evenkeel.internal.vector.Vector;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The loop that evaluates one aggregation input beyond the number that {@link WorkLoops} can inline. The function must
 * be pure, since it is not called together with the others for each row. Stateless.
 */
public abstract class InputLoops {

    InputLoops() {}

    /** Returns the loop for a function, whose argument {@code assembler} creates. */
    static InputLoops of(RowAssembler assembler, SerializableFunction<Object, Object> function) {
        return TemplateClass.instance(MethodHandles.lookup(), Template.class, List.of(assembler, function));
    }

    /** Evaluates the input for the selected rows. */
    public abstract void run(Vector[] columns, RowValues into, int input, RowWork.Kind kind) throws FailedRowException;

    /** The template of which each loop class is a copy. */
    static final class Template extends InputLoops {

        private static final RowAssembler MAKE = TemplateClass.constant(MethodHandles.lookup(), 0, RowAssembler.class);

        @SuppressWarnings("unchecked") // a function on rows, supplied by WorkPlan
        private static final SerializableFunction<Object, Object> FUNCTION =
                TemplateClass.constant(MethodHandles.lookup(), 1, SerializableFunction.class);

        @Override
        public void run(Vector[] columns, RowValues into, int input, RowWork.Kind kind) throws FailedRowException {
            MAKE.preload(columns);
            int row = 0;
            try {
                if (kind == RowWork.Kind.DOUBLE || kind == RowWork.Kind.SUMMAND) {
                    double[] numbers = into.doubles(input);
                    for (; row < into.size; row++) {
                        Double number = (Double) FUNCTION.apply(MAKE.make(columns, into.positions[row]));
                        numbers[row] = kind == RowWork.Kind.DOUBLE ? number : RowWork.summand(number);
                    }
                    return;
                }
                long[] numbers = into.longs(input);
                for (; row < into.size; row++) {
                    @Nullable Object value = FUNCTION.apply(MAKE.make(columns, into.positions[row]));
                    if (kind == RowWork.Kind.LONG && value instanceof Long number) {
                        numbers[row] = number;
                    } else if (kind != RowWork.Kind.CALLED) {
                        into.putOther(input, row, value);
                    }
                }
            } catch (Throwable e) {
                throw new FailedRowException(into.positions[row], e);
            }
        }
    }
}
