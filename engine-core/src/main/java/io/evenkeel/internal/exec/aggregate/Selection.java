package io.evenkeel.internal.exec.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.internal.codec.RecordShape;
import io.evenkeel.internal.codegen.ComputedColumns;
import io.evenkeel.internal.codegen.RowForm;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PrunedParts;
import io.evenkeel.internal.lambda.Value;
import io.evenkeel.internal.record.DataFormat;
import io.evenkeel.record.Pair;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A reduce function that returns one of its two values, going by their ranks. Immutable. */
public sealed interface Selection extends SerializableBiFunction<Object, Object, Object> {

    /**
     * Returns a pure function. Except for {@link Proven}, its results are immutable, and comparable or null, which is
     * smallest, and the first of two equal ones wins.
     */
    SerializableFunction<Object, Object> rank();

    /** Stands for a rank that cannot be computed. That matters only if its key has a second value. */
    record FailedRank(Exception cause) {}

    /** Returns whether a value with the rank {@code candidate} replaces an earlier one with the rank {@code best}. */
    @SuppressWarnings({"unchecked", "NullAway"}) // all ranks are values of one field, and may be null
    default boolean replaces(Object candidate, Object best) throws Exception {
        if (best instanceof FailedRank failed) {
            throw failed.cause();
        } else if (candidate instanceof FailedRank failed) {
            throw failed.cause();
        }
        return candidate != null && (best == null || ((Comparable<Object>) best).compareTo(candidate) < 0);
    }

    /** Returns the selection that a combiner makes, if it is known to be one. */
    static Optional<Selection> of(ObjectCombiner<?, ?> combiner) {
        if (combiner.add() instanceof Selection selection) {
            return Optional.of(selection);
        }
        return combiner.isReduce() ? Proven.of(combiner.add()) : Optional.empty();
    }

    /**
     * A user's function that is proven to be pure and to return one of its arguments, such as {@code (a, b) ->
     * a.time().isAfter(b.time()) ? a : b}. A rank is a value with at least the components that the function inspects.
     *
     * @param rows the class of the values; a subclass of it may have impure getters
     */
    record Proven(
            SerializableFunction<Object, Object> rank,
            SerializableBiFunction<Object, Object, Object> function,
            Class<?> rows)
            implements Selection {

        /** Rows of primitives are left out: they are stored in words anyway. */
        @SuppressWarnings("unchecked") // values have the user's declared types
        static Optional<Selection> of(SerializableBiFunction<?, ?, ?> function) {
            Analysis analysis = LambdaAnalyzer.analyze(function, null);
            if (analysis.consumed().isAll()
                    || !(analysis.result() instanceof Value.Input argument)
                    || !argument.path().isEmpty()
                    || !isData(analysis.rowType())
                    || !(analysis.isPure() || isPureOnBeans(function, analysis.rowType()))
                    || componentTypes(analysis.rowType()).allMatch(Class::isPrimitive)) {
                return Optional.empty();
            }
            return Optional.of(new Proven(
                    new PrunedParts(analysis.consumed()),
                    (SerializableBiFunction<Object, Object, Object>) function,
                    analysis.rowType()));
        }

        /** A subclass may override the getters. The function then still returns an argument, and the whole bean is its rank. */
        private static boolean isPureOnBeans(Object function, Class<?> rows) {
            return !rows.isRecord()
                    && LambdaAnalyzer.analyze(function, RowForm.Struct.of(RecordShape.of(rows)))
                            .isPure();
        }

        /** Returns whether rows have only simple values, and collections and rows of these, so that their bytes can replace them. */
        private static boolean isData(Class<?> rows) {
            if (!(rows.isRecord() ? RecordShape.isPlain(rows) : RecordShape.isPlainBean(rows))) {
                return false;
            }
            return componentTypes(rows).allMatch(ComputedColumns::canHold) || DataFormat.PARQUET.canWrite(rows);
        }

        private static Stream<Class<?>> componentTypes(Class<?> rows) {
            return RecordShape.of(rows).components().stream().map(RecordShape.Component::type);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // only the identity of the returned argument matters
        public boolean replaces(Object candidate, Object best) throws Exception {
            return function.apply(best, candidate) != best;
        }

        @Override
        public Object apply(Object first, Object next) throws Exception {
            return function.apply(first, next);
        }
    }

    /** Selects the value that arrives first. */
    record First() implements Selection {
        @Override
        public SerializableFunction<Object, Object> rank() {
            return value -> 0;
        }

        @Override
        public Object apply(Object first, Object next) {
            return first;
        }
    }

    /**
     * Selects by a field.
     *
     * @param order compares values by their ranks
     */
    record Largest(SerializableFunction<Object, Object> rank, SerializableComparator<Object> order)
            implements Selection {
        @Override
        public Object apply(Object first, Object next) {
            return order.compare(first, next) < 0 ? next : first;
        }
    }

    /**
     * Selects among pairs of a rank and a result, as SQL's {@code min_by} and {@code max_by} do. It skips null, and a pair that
     * contains null. The state of a group without another value is null.
     */
    @SuppressWarnings("NullAway") // null is a missing value
    record Extreme(boolean isMax) implements Selection {

        /** Returns the combiner. */
        public Combiner<Object, Object> combiner() {
            return new ObjectCombiner<>(value -> isSkipped(value) ? null : value, this, this);
        }

        static boolean isSkipped(@Nullable Object value) {
            return !(value instanceof Pair<?, ?> pair) || pair.key() == null || pair.value() == null;
        }

        @Override
        public SerializableFunction<Object, Object> rank() {
            return value -> value == null ? null : ((Pair<?, ?>) value).key();
        }

        boolean isBetter(Object rank, Object best) {
            return Extremum.isBetter(isMax, rank, best);
        }

        @Override
        public Object apply(Object first, Object next) {
            boolean wins = !isSkipped(next)
                    && (first == null || isBetter(((Pair<?, ?>) next).key(), ((Pair<?, ?>) first).key()));
            return wins ? next : first;
        }
    }
}
