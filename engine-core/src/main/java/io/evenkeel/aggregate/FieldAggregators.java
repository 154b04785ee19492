package io.evenkeel.aggregate;

import static io.evenkeel.internal.exec.aggregate.NumberCombiner.word;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableFunction3;
import io.evenkeel.function.SerializableFunction4;
import io.evenkeel.function.SerializableFunction5;
import io.evenkeel.function.SerializableFunction6;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.DecimalCombiner;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.Extremum;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.aggregate.Moments;
import io.evenkeel.internal.exec.aggregate.MomentsCombiner;
import io.evenkeel.internal.exec.aggregate.NumberCombiner;
import io.evenkeel.internal.exec.aggregate.ResultArguments;
import io.evenkeel.internal.exec.aggregate.Selection;
import io.evenkeel.internal.lambda.ElementAt;
import io.evenkeel.internal.lambda.FieldType;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.record.Pair;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

/**
 * The aggregate functions of SQL, over a field of the rows. They skip nulls. Without any other value, a count is 0 and
 * all other results are null. They work wherever an {@link Aggregator} does, and are meant for a static import:
 *
 * <pre>{@code
 * sales.aggregateBy(key(Sale::country), count(), sumDecimal(Sale::amount), max(Sale::day), Total::new)
 * }</pre>
 *
 * <p>Some names also exist in {@link Aggregators}, with other rules, so import only one of the two classes with a
 * wildcard. Stateless.
 */
@SuppressWarnings("NullAway") // null is a missing value, as in SQL
public final class FieldAggregators {

    /** The digits that the average of decimals has beyond their scale, as in Spark. */
    private static final int AVERAGE_DIGITS = 4;

    private FieldAggregators() {}

    /**
     * Returns a field to group by. Its values are compared as in SQL, so {@code 1.5} equals {@code 1.50}, and the group
     * has the one with most digits. Null is a group of its own.
     */
    public static <V, K> GroupKey<V, K> key(SerializableFunction<? super V, ? extends K> field) {
        return new GroupKey<>(field);
    }

    /** Counts the rows. */
    public static Aggregator<Object, Long> count() {
        return Aggregators.count();
    }

    /** Counts the rows in which a field is not null. */
    public static <V> Aggregator<V, Long> count(SerializableFunction<? super V, ?> field) {
        return countIf(value -> field.apply(value) != null);
    }

    /** Counts the rows that satisfy a predicate. For other conditional aggregates see {@link Aggregator#where}. */
    public static <V> Aggregator<V, Long> countIf(SerializablePredicate<? super V> predicate) {
        return Aggregators.count().<V>where(predicate);
    }

    /**
     * Counts the distinct values of a field, compared as by {@link #key}. The values of one group must fit in memory, except
     * for a column of {@code Dataset.aggregateBy} and for the only aggregator of an unpartitioned {@code
     * KeyedDataset}, which spill.
     */
    public static <V> Aggregator<V, Long> countDistinct(SerializableFunction<? super V, ?> field) {
        SerializableFunction<Object, Object> key = GroupKeys.conversion(field);
        SerializableFunction<V, Object> keyOfField = value -> key.apply(field.apply(value));
        return builtIn(key instanceof SameValue ? field : keyOfField, DistinctCount.COMBINER, DistinctCount::size);
    }

    /** Sums a field of integers. The job fails if the sum does not fit a {@code long}, or a value is not an integer. */
    public static <V> Aggregator<V, Long> sumLong(SerializableFunction<? super V, ? extends Number> field) {
        return builtIn(
                (V value) -> integer(field.apply(value)),
                new NumberCombiner(NumberCombiner.Kind.LONG_SUM),
                state -> word(state, 0) == 0 ? null : (Object) narrowed(word(state, 1), word(state, 2)));
    }

    private static Long integer(Number number) {
        if (number == null) {
            return null;
        } else if (number instanceof Long
                || number instanceof Integer
                || number instanceof Short
                || number instanceof Byte) {
            return number.longValue();
        }
        throw new IllegalArgumentException(
                "sumLong needs long, int, short or byte values; use sumDouble or sumDecimal");
    }

    private static long narrowed(long high, long low) {
        if (high != low >> (Long.SIZE - 1)) {
            throw new ArithmeticException("the result of sumLong does not fit a long; use sumDecimal or sumDouble");
        }
        return low;
    }

    /** Sums a numeric field as doubles. The rounding error depends on the order of the values. */
    public static <V> Aggregator<V, Double> sumDouble(SerializableFunction<? super V, ? extends Number> field) {
        ElementAt first = new ElementAt(0);
        return builtIn(asDouble(field), MomentsCombiner.NULLABLE_SUM, state -> {
            double sum = (Double) first.apply(state);
            return Moments.isNull(sum) ? null : (Object) sum;
        });
    }

    private static <V> SerializableFunction<? super V, ?> asDouble(
            SerializableFunction<? super V, ? extends Number> field) {
        if (FieldType.of(field).type() == Double.class) {
            return field; // so that a plain column is copied
        }
        return (V value) -> {
            Number number = field.apply(value);
            return number == null ? null : (Double) number.doubleValue();
        };
    }

    /** Sums a decimal field exactly. The result has the largest scale of the values. */
    public static <V> Aggregator<V, BigDecimal> sumDecimal(SerializableFunction<? super V, BigDecimal> field) {
        return builtIn(field, new DecimalCombiner(), state -> word(state, 0) == 0 ? null : DecimalCombiner.sum(state));
    }

    /** Computes the mean of a numeric field. */
    public static <V> Aggregator<V, Double> average(SerializableFunction<? super V, ? extends Number> field) {
        ElementAt sum = new ElementAt(0);
        ElementAt count = new ElementAt(1);
        return builtIn(asDouble(field), MomentsCombiner.NULLABLE_AVERAGE, state -> {
            double values = (Double) count.apply(state);
            return values == 0 ? null : (Object) ((Double) sum.apply(state) / values);
        });
    }

    /** Computes the mean of a decimal field, rounded half up to four more digits than the largest scale or 0. */
    public static <V> Aggregator<V, BigDecimal> averageDecimal(SerializableFunction<? super V, BigDecimal> field) {
        return builtIn(field, new DecimalCombiner(), state -> {
            if (word(state, 0) == 0) {
                return null;
            }
            BigDecimal sum = DecimalCombiner.sum(state);
            return sum.divide(
                    BigDecimal.valueOf(word(state, 0)),
                    Math.max(0, sum.scale()) + AVERAGE_DIGITS,
                    RoundingMode.HALF_UP);
        });
    }

    /** Computes the sample variance of a numeric field, which is null for fewer than two values. */
    public static <V> Aggregator<V, Double> sampleVariance(SerializableFunction<? super V, ? extends Number> field) {
        return builtIn(
                (V value) -> bits(field.apply(value)),
                new NumberCombiner(NumberCombiner.Kind.VARIANCE),
                state -> word(state, 0) < 2 ? null : (Object) (real(state, 2) / (double) (word(state, 0) - 1)));
    }

    /** Computes the sample standard deviation of a numeric field, which is null for fewer than two values. */
    public static <V> Aggregator<V, Double> standardDeviation(SerializableFunction<? super V, ? extends Number> field) {
        return FieldAggregators.<V>sampleVariance(field)
                .mapped(variance -> variance == null ? null : (Double) Math.sqrt(variance));
    }

    private static Long bits(Number number) {
        return number == null ? null : (Long) Double.doubleToRawLongBits(number.doubleValue());
    }

    private static <V, R> Aggregator<V, R> builtIn(
            SerializableFunction<? super V, ?> input, Combiner<?, ?> combiner, SerializableFunction<Object, ?> finish) {
        return Aggregator.skippingNull(
                input, combiner, new StateFunction(finish, FieldType.of(finish).type(), true));
    }

    private static double real(Object state, int index) {
        return Double.longBitsToDouble(word(state, index));
    }

    // With the bound Comparable<? super C>, javac could not infer the result of a lambda in min and max.

    /** Computes the smallest value of a field. */
    public static <V, C extends Comparable<?>> Aggregator<V, C> min(
            SerializableFunction<? super V, ? extends C> field) {
        return Aggregator.skippingNull(field, new Extremum(false).combiner(), SameValue.function());
    }

    /** Computes the largest value of a field. */
    public static <V, C extends Comparable<?>> Aggregator<V, C> max(
            SerializableFunction<? super V, ? extends C> field) {
        return Aggregator.skippingNull(field, new Extremum(true).combiner(), SameValue.function());
    }

    /**
     * Selects a field of the row in which {@code order} is smallest, or of any such row. Rows in which either is null
     * are skipped. Example: {@code minBy(Sale::customer, Sale::day)}.
     */
    public static <V, R, C extends Comparable<? super C>> Aggregator<V, R> minBy(
            SerializableFunction<? super V, ? extends R> field, SerializableFunction<? super V, ? extends C> order) {
        return extreme(field, order, false);
    }

    /** Works like {@link #minBy} for the row in which {@code order} is largest. */
    public static <V, R, C extends Comparable<? super C>> Aggregator<V, R> maxBy(
            SerializableFunction<? super V, ? extends R> field, SerializableFunction<? super V, ? extends C> order) {
        return extreme(field, order, true);
    }

    private static <V, R> Aggregator<V, R> extreme(
            SerializableFunction<? super V, ?> field, SerializableFunction<? super V, ?> order, boolean isMax) {
        return Aggregator.skippingNull(
                (V value) -> new Pair<>(order.apply(value), field.apply(value)),
                new Selection.Extreme(isMax).combiner(),
                best -> best == null ? null : ((Pair<?, ?>) best).value());
    }

    /** Computes two aggregates in one pass, and passes them to a function such as the constructor of a record. */
    public static <V, A, B, R> Aggregator<V, R> combine(
            Aggregator<? super V, A> first,
            Aggregator<? super V, B> second,
            SerializableBiFunction<? super A, ? super B, ? extends R> result) {
        return combined(List.of(first, second), of -> row -> result.apply(of.first(row), of.second(row)));
    }

    /** Computes three aggregates in one pass, and passes them to a function. */
    public static <V, A, B, C, R> Aggregator<V, R> combine(
            Aggregator<? super V, A> first,
            Aggregator<? super V, B> second,
            Aggregator<? super V, C> third,
            SerializableFunction3<? super A, ? super B, ? super C, ? extends R> result) {
        return combined(
                List.of(first, second, third), of -> row -> result.apply(of.first(row), of.second(row), of.third(row)));
    }

    /** Computes four aggregates in one pass, and passes them to a function. */
    public static <V, A, B, C, D, R> Aggregator<V, R> combine(
            Aggregator<? super V, A> first,
            Aggregator<? super V, B> second,
            Aggregator<? super V, C> third,
            Aggregator<? super V, D> fourth,
            SerializableFunction4<? super A, ? super B, ? super C, ? super D, ? extends R> result) {
        return combined(
                List.of(first, second, third, fourth),
                of -> row -> result.apply(of.first(row), of.second(row), of.third(row), of.fourth(row)));
    }

    /** Computes five aggregates in one pass, and passes them to a function. */
    public static <V, A, B, C, D, E, R> Aggregator<V, R> combine(
            Aggregator<? super V, A> first,
            Aggregator<? super V, B> second,
            Aggregator<? super V, C> third,
            Aggregator<? super V, D> fourth,
            Aggregator<? super V, E> fifth,
            SerializableFunction5<? super A, ? super B, ? super C, ? super D, ? super E, ? extends R> result) {
        return combined(
                List.of(first, second, third, fourth, fifth),
                of -> row -> result.apply(of.first(row), of.second(row), of.third(row), of.fourth(row), of.fifth(row)));
    }

    /** Computes six aggregates in one pass, and passes them to a function. */
    public static <V, A, B, C, D, E, F, R> Aggregator<V, R> combine(
            Aggregator<? super V, A> first,
            Aggregator<? super V, B> second,
            Aggregator<? super V, C> third,
            Aggregator<? super V, D> fourth,
            Aggregator<? super V, E> fifth,
            Aggregator<? super V, F> sixth,
            SerializableFunction6<? super A, ? super B, ? super C, ? super D, ? super E, ? super F, ? extends R>
                    result) {
        return combined(
                List.of(first, second, third, fourth, fifth, sixth),
                of -> row -> result.apply(
                        of.first(row), of.second(row), of.third(row), of.fourth(row), of.fifth(row), of.sixth(row)));
    }

    private static <V, R> Aggregator<V, R> combined(List<Aggregator<?, ?>> parts, ResultArguments.Call call) {
        List<SerializableFunction<Object, Object>> results = new ArrayList<>();
        List<SerializableFunction<Object, Object>> empty = new ArrayList<>();
        for (Aggregator<?, ?> part : parts) {
            SerializableFunction<Object, Object> state = new StateFunction(new ElementAt(results.size()));
            SerializableFunction<Object, Object> finish = part.finish();
            results.add(states -> finish.apply(state.apply(states)));
            empty.add(unused -> part.empty());
        }
        SerializableFunction<Object, Object> ofNothing = call.with(ResultArguments.of(empty));
        @SuppressWarnings("unchecked") // the result function returns R
        SerializableFunction<Object[], R> result =
                (SerializableFunction<Object[], R>) (SerializableFunction<?, ?>) call.with(ResultArguments.of(results));
        return Aggregator.<V, V, Object[], R>of(SameValue.function(), Aggregators.together(parts), result)
                .ifEmpty(() -> ofNothing.apply(List.of()));
    }
}
