package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowWork.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes one step of two that follow each other, where there are more than loops have a place for. Stateless. */
public final class JoinedSteps {

    private JoinedSteps() {}

    private record Both(SerializablePredicate<Object> first, SerializablePredicate<Object> second)
            implements SerializablePredicate<Object> {
        @Override
        public boolean test(Object row) throws Exception {
            return first.test(row) && second.test(row);
        }
    }

    private record InTurn(SerializableFunction<Object, Object> first, SerializableFunction<Object, Object> second)
            implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) throws Exception {
            return second.apply(first.apply(row));
        }
    }

    /** Steps that do the same as these, and are one less if they are one too many and two can be joined. */
    public static List<Step> fitting(List<Step> steps) {
        List<Step> fitting = new ArrayList<>(steps);
        // the compiler of the JVM does not put a method into itself again and again, so single steps are joined first
        if (steps.size() == RowWork.MOST_STEPS + 1 && !join(fitting, 0)) {
            join(fitting, 1);
        }
        return List.copyOf(fitting);
    }

    /** Joins the first two steps that can be, of which no more than so many were joined before. */
    private static boolean join(List<Step> steps, int mostJoined) {
        for (int i = 0; i + 1 < steps.size(); i++) {
            Step first = steps.get(i);
            Step second = steps.get(i + 1);
            Optional<Step> both =
                    depth(first.code()) + depth(second.code()) <= mostJoined ? joined(first, second) : Optional.empty();
            if (both.isPresent()) {
                steps.set(i, both.get());
                steps.remove(i + 1);
                return true;
            }
        }
        return false;
    }

    private static int depth(Object code) {
        if (code instanceof Both both) {
            return 1 + depth(both.first()) + depth(both.second());
        }
        return code instanceof InTurn two ? 1 + depth(two.first()) + depth(two.second()) : 0;
    }

    private static Optional<Step> joined(Step first, Step second) {
        SerializablePredicate<Object> one = first.condition();
        SerializablePredicate<Object> other = second.condition();
        if (one != null && other != null && first.of() == second.of()) {
            return Optional.of(new Step(null, new Both(one, other), first.of()));
        }
        SerializableFunction<Object, Object> before = first.function();
        SerializableFunction<Object, Object> then = second.function();
        return before != null && then != null
                ? Optional.of(new Step(new InTurn(before, then), null, first.of()))
                : Optional.empty();
    }
}
