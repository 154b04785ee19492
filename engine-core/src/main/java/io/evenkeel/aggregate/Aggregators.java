package io.evenkeel.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.function.SerializableToLongFunction;
import io.evenkeel.internal.exec.aggregate.AllNumbers;
import io.evenkeel.internal.exec.aggregate.CoMoments;
import io.evenkeel.internal.exec.aggregate.CoMomentsCombiner;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.DistinctCount;
import io.evenkeel.internal.exec.aggregate.DistinctSet;
import io.evenkeel.internal.exec.aggregate.GroupKeys;
import io.evenkeel.internal.exec.aggregate.HyperLogLog;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.Moments;
import io.evenkeel.internal.exec.aggregate.MomentsCombiner;
import io.evenkeel.internal.exec.aggregate.PartsCombiner;
import io.evenkeel.internal.exec.aggregate.QuantileSummary;
import io.evenkeel.internal.exec.aggregate.TopCombiner;
import io.evenkeel.internal.exec.aggregate.ValueLists;
import io.evenkeel.internal.lambda.ElementAt;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.StateFunction;
import io.evenkeel.record.Pair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The built-in aggregate functions, for {@code keyed.aggregate(…)} and {@code rows.summarize(…)}. Numeric aggregators
 * use primitive state; {@link #count} and {@link #sumLong} run on serialized data if the key type allows it. The state
 * of aggregators that retain values ({@link #collectToList}, {@link #distinct}) grows with the number of values. They
 * spill to disk between keys, so the state of one key must fit in memory. {@link FieldAggregators} has the functions
 * that follow SQL and skip nulls. Stateless.
 */
public final class Aggregators {

    private Aggregators() {}

    /** Counts the values. */
    public static Aggregator<Object, Long> count() {
        return Aggregator.<Object, Object, Long, Long>of(
                        SameValue.function(), Combiners.counting(), SameValue.function())
                .ifEmpty(() -> 0L);
    }

    /** Sums a {@code long} field. Overflow wraps around, as with {@code +}. */
    public static <V> Aggregator<V, Long> sumLong(SerializableToLongFunction<? super V> number) {
        return longs(LongCombiner.Kind.SUM, number);
    }

    /** Computes the minimum of a {@code long} field. */
    public static <V> Aggregator<V, Long> minLong(SerializableToLongFunction<? super V> number) {
        return longs(LongCombiner.Kind.MIN, number);
    }

    /** Computes the maximum of a {@code long} field. */
    public static <V> Aggregator<V, Long> maxLong(SerializableToLongFunction<? super V> number) {
        return longs(LongCombiner.Kind.MAX, number);
    }

    private static <V> Aggregator<V, Long> longs(LongCombiner.Kind kind, SerializableToLongFunction<? super V> number) {
        return Aggregator.of(value -> number.applyAsLong(value), new LongCombiner<Long>(kind), SameValue.function());
    }

    /** Sums a {@code double} field. The rounding error depends on the order of the values. */
    public static <V> Aggregator<V, Double> sumDouble(SerializableToDoubleFunction<? super V> number) {
        return Aggregator.of(SameValue.function(), new MomentsCombiner<V>(Moments.SUM, number), element(0));
    }

    /** Computes the mean of a numeric field. */
    public static <V> Aggregator<V, Double> average(SerializableToDoubleFunction<? super V> number) {
        return Aggregator.of(
                SameValue.function(), new MomentsCombiner<V>(Moments.MEAN, number), element(Moments.MEAN_AT));
    }

    /** Computes the population variance of a numeric field. */
    public static <V> Aggregator<V, Double> variance(SerializableToDoubleFunction<? super V> number) {
        return Aggregators.<V>statistics(number).mapped(Statistics::variance);
    }

    /** Computes the count, sum, mean, variance, minimum and maximum of a numeric field in one pass. */
    public static <V> Aggregator<V, Statistics> statistics(SerializableToDoubleFunction<? super V> number) {
        return Aggregator.of(SameValue.function(), new MomentsCombiner<V>(Moments.ALL, number), Statistics::of);
    }

    /** Selects the smallest value by a comparator. */
    public static <V> Aggregator<V, V> min(SerializableComparator<? super V> order) {
        return reducing((first, second) -> order.compare(second, first) < 0 ? second : first);
    }

    /** Selects the largest value by a comparator. */
    public static <V> Aggregator<V, V> max(SerializableComparator<? super V> order) {
        return reducing((first, second) -> order.compare(second, first) > 0 ? second : first);
    }

    /** Selects the value with the smallest field. Example: {@code Aggregators.min(City::people)}. */
    public static <V, C extends Comparable<? super C>> Aggregator<V, V> min(
            SerializableFunction<? super V, ? extends C> field) {
        return LambdaAnalyzer.isPure(field)
                ? min(SerializableComparator.<V, C>comparing(field))
                : Aggregators.min(Aggregators.<V, C>byField())
                        .on(Aggregators.<V, C>withField(field))
                        .mapped(Pair::value);
    }

    /** Selects the value with the largest field. */
    public static <V, C extends Comparable<? super C>> Aggregator<V, V> max(
            SerializableFunction<? super V, ? extends C> field) {
        return LambdaAnalyzer.isPure(field)
                ? max(SerializableComparator.<V, C>comparing(field))
                : Aggregators.max(Aggregators.<V, C>byField())
                        .on(Aggregators.<V, C>withField(field))
                        .mapped(Pair::value);
    }

    /**
     * Selects the first value encountered. This is the first in the input if there was no shuffle, and otherwise any.
     */
    @SuppressWarnings("unchecked") // the state is one of the values
    public static <V> Aggregator<V, V> first() {
        return Aggregator.<V, V, V, V>of(
                SameValue.function(), (Combiner<V, V>) GroupKeys.FIRST_ROW, SameValue.function());
    }

    /** Pairs a value with its field, so that an impure function runs once per value and not once per comparison. */
    private static <V, C> SerializableFunction<V, Pair<C, V>> withField(
            SerializableFunction<? super V, ? extends C> field) {
        return value -> new Pair<>(field.apply(value), value);
    }

    private static <V, C extends Comparable<? super C>> SerializableComparator<Pair<C, V>> byField() {
        return SerializableComparator.<Pair<C, V>, C>comparing(Pair::key);
    }

    private static <V, C> List<V> valuesOf(List<Pair<C, V>> pairs) {
        List<V> values = new ArrayList<>();
        pairs.forEach(pair -> values.add(pair.value()));
        return values;
    }

    private static <V> Aggregator<V, V> reducing(SerializableBiFunction<V, V, V> function) {
        return Aggregator.of(SameValue.function(), function, function, value -> value);
    }

    /** Selects the {@code count} largest values, in descending order. Ties are broken arbitrarily. */
    public static <V> Aggregator<V, List<V>> top(int count, SerializableComparator<? super V> order) {
        if (count < 1) {
            throw new IllegalArgumentException("top needs a count of at least 1, not " + count);
        }
        return Aggregator.of(SameValue.function(), new TopCombiner<V>(count, order), SameValue.function());
    }

    /**
     * Selects the {@code count} values with the largest field, in descending order. Example:
     * {@code Aggregators.top(3, City::people)}.
     */
    public static <V, C extends Comparable<? super C>> Aggregator<V, List<V>> top(
            int count, SerializableFunction<? super V, ? extends C> field) {
        return LambdaAnalyzer.isPure(field)
                ? top(count, SerializableComparator.<V, C>comparing(field))
                : Aggregators.top(count, Aggregators.<V, C>byField())
                        .on(Aggregators.<V, C>withField(field))
                        .mapped(Aggregators::valuesOf);
    }

    /** Counts the distinct values exactly, comparing them like keys. Retains all distinct values. */
    @SuppressWarnings("unchecked") // the size is a Long
    public static <V> Aggregator<V, Long> countDistinct() {
        SerializableFunction<Object, ?> size = new StateFunction(DistinctCount::size, Long.class, false);
        return Aggregator.<V, V, Object, Long>of(
                        SameValue.function(),
                        Combiners.untyped(DistinctSet.COUNTING),
                        (SerializableFunction<Object, Long>) size)
                .ifEmpty(() -> 0L);
    }

    /** Collects the distinct values in unspecified order, comparing them like keys. */
    public static <V> Aggregator<V, List<V>> distinct() {
        return Aggregators.<V>different().mapped(DistinctSet::values);
    }

    private static <V> Aggregator<V, Object[]> different() {
        return Aggregator.<V, Object[], Object[]>of(DistinctSet::of, DistinctSet::add, DistinctSet::merge, set -> set);
    }

    /**
     * Estimates the number of distinct values with HyperLogLog, in at most 4 KB of state. The error is within 2% in two
     * of three cases.
     */
    public static <V> Aggregator<V, Long> approxCountDistinct() {
        return Aggregator.<V, byte[], Long>of(
                        value -> HyperLogLog.add(HyperLogLog.empty(), value),
                        HyperLogLog::add,
                        HyperLogLog::merge,
                        HyperLogLog::estimate)
                .ifEmpty(() -> 0L);
    }

    /**
     * Estimates quantiles of a numeric field, such as 0.5 for the median. The rank error is within 1% of the number of
     * values. The result is exact for up to 1024 values.
     */
    public static <V> Aggregator<V, double[]> quantiles(
            SerializableToDoubleFunction<? super V> number, double... shares) {
        double[] wanted = shares.clone();
        for (double share : wanted) {
            if (!(share >= 0 && share <= 1)) {
                throw new IllegalArgumentException("a fraction must be from 0 to 1, not " + share);
            }
        }
        return Aggregator.of(
                value -> number.applyAsDouble(value),
                QuantileSummary.COMBINER,
                summary -> QuantileSummary.quantiles(summary, wanted));
    }

    /**
     * Computes the exact median of a numeric field: the middle number, or the mean of the two middle numbers. Retains
     * all numbers of a group; if they do not fit in memory, use {@link #quantiles} for an estimate.
     */
    public static <V> Aggregator<V, Double> median(SerializableToDoubleFunction<? super V> number) {
        return Aggregator.of(SameValue.function(), new AllNumbers<V>(number), AllNumbers::median);
    }

    /**
     * Computes the Pearson correlation of two numeric fields, from -1 to 1, or NaN if either is constant. Example:
     * {@code Aggregators.correlation(City::people, City::cars)}.
     */
    public static <V> Aggregator<V, Double> correlation(
            SerializableToDoubleFunction<? super V> first, SerializableToDoubleFunction<? super V> second) {
        return Aggregator.of(SameValue.function(), new CoMomentsCombiner<V>(first, second), CoMoments::correlation);
    }

    /** Collects all values into a list, in the order in which they are encountered. */
    @SuppressWarnings("unchecked") // the list has the values
    public static <V> Aggregator<V, List<V>> collectToList() {
        return Aggregator.<V, V, List<V>, List<V>>of(
                SameValue.function(), (Combiner<V, List<V>>) (Combiner<?, ?>) ValueLists.COMBINER, values -> values);
    }

    /** Computes two aggregates in one pass. */
    @SuppressWarnings("unchecked") // the parts return their declared types
    public static <V, A, B> Aggregator<V, Pair<A, B>> both(
            Aggregator<? super V, A> first, Aggregator<? super V, B> second) {
        SerializableFunction<Object, Object> left = element(0);
        SerializableFunction<Object, Object> right = element(1);
        SerializableFunction<Object, Object> ofLeft = first.finish();
        SerializableFunction<Object, Object> ofRight = second.finish();
        return Aggregator.of(
                SameValue.function(),
                Aggregators.<V>together(List.of(first, second)),
                parts -> new Pair<>((A) ofLeft.apply(left.apply(parts)), (B) ofRight.apply(right.apply(parts))));
    }

    /** Computes several aggregates in one pass. The results are in the order of the aggregators. */
    public static <V> Aggregator<V, List<Object>> allOf(List<? extends Aggregator<? super V, ?>> parts) {
        ArrayList<Aggregator<?, ?>> all = new ArrayList<>(parts);
        return Aggregator.of(SameValue.function(), Aggregators.<V>together(all), results -> finished(all, results));
    }

    static <V> PartsCombiner<V> together(List<Aggregator<?, ?>> parts) {
        return new PartsCombiner<>(parts.stream()
                .map(part -> new PartsCombiner.Part(part.input(), part.combiner()))
                .toList());
    }

    @SuppressWarnings("unchecked") // the array element has the declared result type
    private static <A, R> SerializableFunction<A, R> element(int place) {
        return (SerializableFunction<A, R>) (SerializableFunction<?, ?>) new ElementAt(place);
    }

    private static List<Object> finished(List<Aggregator<?, ?>> parts, Object[] combined) throws Exception {
        Object[] results = new Object[combined.length];
        for (int i = 0; i < combined.length; i++) {
            SerializableFunction<Object, Object> finish = parts.get(i).finish();
            results[i] = finish.apply(combined[i]);
        }
        return Arrays.asList(results);
    }
}
