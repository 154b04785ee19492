package io.evenkeel.internal.codegen;

import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codegen.RowWork.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Fuses adjacent steps when there are more than a generated loop can hold. Stateless. */
public final class StepFusion {

    private StepFusion() {}

    private record Both(SerializablePredicate<Object> first, SerializablePredicate<Object> second)
            implements SerializablePredicate<Object> {
        @Override
        public boolean test(Object row) throws Exception {
            return first.test(row) && second.test(row);
        }
    }

    /** Two maps as one. Unlike a list of them, a nest of any depth is transparent to the bytecode analysis. */
    public record InTurn(SerializableFunction<Object, Object> first, SerializableFunction<Object, Object> second)
            implements SerializableFunction<Object, Object> {
        @Override
        public Object apply(Object row) throws Exception {
            return second.apply(first.apply(row));
        }
    }

    /** Returns equivalent steps. If there is one too many, two adjacent ones are fused where possible. */
    public static List<Step> fitting(List<Step> steps) {
        List<Step> fitting = new ArrayList<>(steps);
        // The JIT limits recursive inlining, so single steps are fused first.
        if (steps.size() == RowWork.MAX_STEPS + 1 && !join(fitting, 0)) {
            join(fitting, 1);
        }
        return List.copyOf(fitting);
    }

    /** Fuses the first pair of steps that can be fused and has been through at most {@code mostJoined} fusions. */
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

    @SuppressWarnings("ReferenceEquality") // steps on the same rows share this object
    private static Optional<Step> joined(Step first, Step second) {
        SerializablePredicate<Object> one = first.condition();
        SerializablePredicate<Object> other = second.condition();
        if (one != null && other != null && first.of() == second.of()) {
            return Optional.of(new Step(null, new Both(one, other), first.of(), first.mark()));
        }
        SerializableFunction<Object, Object> before = first.function();
        SerializableFunction<Object, Object> then = second.function();
        return before != null && then != null
                ? Optional.of(new Step(new InTurn(before, then), null, first.of(), first.mark()))
                : Optional.empty();
    }
}
