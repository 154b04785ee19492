package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.SerializedLambdas;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.SerializedLambda;
import java.util.Optional;

/** Creates combiners from user functions. Stateless. */
public final class Combiners {

    private static final String LONGS = "(Ljava/lang/Long;Ljava/lang/Long;)Ljava/lang/Long;";

    private Combiners() {}

    /**
     * Returns a combiner that reduces with a function, on primitives if the function is {@linkplain #recognise
     * recognised}.
     */
    @SuppressWarnings("unchecked") // a recognised function takes and returns Long, so V is Long
    public static <V> Combiner<V, V> reducing(SerializableBiFunction<V, V, V> reduce) {
        Optional<LongCombiner.Kind> kind = recognise(reduce);
        return kind.isPresent()
                ? (Combiner<V, V>) (Combiner<?, ?>) new LongCombiner<Long>(kind.get())
                : new ObjectCombiner<>(SameValue.function(), reduce, reduce);
    }

    /** Returns a combiner that keeps the value with the largest {@linkplain Selection#rank rank}. */
    @SuppressWarnings("unchecked") // the public API has checked the types
    public static Combiner<Object, Object> largestBy(SerializableFunction<?, ?> rank) {
        return reducing(new Selection.Largest(
                (SerializableFunction<Object, Object>) rank,
                SerializableComparator.comparing((SerializableFunction<Object, Comparable<Object>>) rank)));
    }

    /** Returns a combiner whose values are the states of another one. */
    public static Combiner<Object, Object> merging(Combiner<Object, Object> combiner) {
        if (combiner instanceof MergingCombiner) {
            return combiner;
        } else if (combiner instanceof ObjectCombiner<?, ?> own && own.merge() instanceof Extremum extremum) {
            return extremum.combiner();
        } else if ((Combiner<?, ?>) combiner instanceof LongCombiner<?> longs) {
            LongCombiner.Kind kind = longs.kind() == LongCombiner.Kind.COUNT ? LongCombiner.Kind.SUM : longs.kind();
            return untyped(new LongCombiner<Long>(kind));
        }
        return combiner.accumulator().stateDescriptor().isPresent()
                ? new MergingCombiner(combiner)
                : new ObjectCombiner<>(part -> part, combiner::merge, combiner::merge);
    }

    /** Casts a combiner; plans hold combiners of {@code Object}. */
    @SuppressWarnings("unchecked") // the public API has checked the types
    public static <V, C> Combiner<V, C> untyped(Combiner<?, ?> combiner) {
        return (Combiner<V, C>) combiner;
    }

    /** Returns a combiner that counts values. */
    public static <V> Combiner<V, Long> counting() {
        return new LongCombiner<>(LongCombiner.Kind.COUNT);
    }

    /**
     * Returns what a function computes if it is a method reference to {@code Long::sum}, {@code Long::min}, {@code
     * Long::max}, or {@code Math::min} or {@code Math::max} of longs. The serialised form of a reference names its
     * method; lambda bodies are not inspected. {@code Math::addExact} is excluded because it fails on overflow.
     */
    public static Optional<LongCombiner.Kind> recognise(SerializableBiFunction<?, ?, ?> function) {
        return SerializedLambdas.of(function).flatMap(Combiners::kindOf);
    }

    private static Optional<LongCombiner.Kind> kindOf(SerializedLambda lambda) {
        boolean staticOnLongs = lambda.getImplMethodKind() == MethodHandleInfo.REF_invokeStatic
                && lambda.getImplMethodSignature().equals("(JJ)J")
                && lambda.getInstantiatedMethodType().equals(LONGS)
                && lambda.getCapturedArgCount() == 0;
        if (!staticOnLongs) {
            return Optional.empty();
        }
        return switch (lambda.getImplClass() + "::" + lambda.getImplMethodName()) {
            case "java/lang/Long::sum" -> Optional.of(LongCombiner.Kind.SUM);
            case "java/lang/Long::min", "java/lang/Math::min" -> Optional.of(LongCombiner.Kind.MIN);
            case "java/lang/Long::max", "java/lang/Math::max" -> Optional.of(LongCombiner.Kind.MAX);
            default -> Optional.empty();
        };
    }
}
