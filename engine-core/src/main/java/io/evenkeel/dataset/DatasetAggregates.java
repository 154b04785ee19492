package io.evenkeel.dataset;

import io.evenkeel.aggregate.Aggregator;
import io.evenkeel.aggregate.GroupColumn;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction10;
import io.evenkeel.function.SerializableFunction3;
import io.evenkeel.function.SerializableFunction4;
import io.evenkeel.function.SerializableFunction5;
import io.evenkeel.function.SerializableFunction6;
import io.evenkeel.function.SerializableFunction7;
import io.evenkeel.function.SerializableFunction8;
import io.evenkeel.function.SerializableFunction9;
import io.evenkeel.internal.exec.aggregate.ResultArguments;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.PlanNode;
import java.io.Serializable;
import java.util.List;

/**
 * The methods of a {@link Dataset} that group by fields and aggregate into a record. Immutable and thread-safe.
 *
 * @param <T> the row type
 */
abstract sealed class DatasetAggregates<T> extends DatasetOutputs<T> permits DatasetJoins {

    DatasetAggregates(EngineSession session, PlanNode node) {
        super(session, node);
    }

    /**
     * Returns a dataset of one row, the result of an aggregator over all rows. Unlike {@link #summarize} it runs no job
     * yet, and without any rows it has the result {@link Aggregator#empty}.
     */
    public <A> Dataset<A> aggregateBy(Aggregator<? super T, A> aggregator) {
        return aggregated(List.of(aggregator), aggregator, of -> of.first());
    }

    /**
     * Groups the rows by the {@link io.evenkeel.aggregate.FieldAggregators#key key} columns, computes the other
     * columns for each group, and passes all of them in their order to a function, such as the constructor of a record.
     * The order of the result is unspecified. Without a key column the result has exactly one row, even if there is no
     * input. Example:
     *
     * <pre>{@code
     * sales.aggregateBy(key(Sale::country), key(Sale::year), sumDecimal(Sale::amount), Total::new)
     * }</pre>
     *
     * <p>There are overloads for up to ten columns. {@link io.evenkeel.aggregate.FieldAggregators#combine} makes one
     * column of several.
     */
    public <A, B, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            SerializableBiFunction<? super A, ? super B, ? extends R> result) {
        return aggregated(List.of(first, second), result, of -> row -> result.apply(of.first(row), of.second(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for three columns. */
    public <A, B, C, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            SerializableFunction3<? super A, ? super B, ? super C, ? extends R> result) {
        return aggregated(
                List.of(first, second, third),
                result,
                of -> row -> result.apply(of.first(row), of.second(row), of.third(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for four columns. */
    public <A, B, C, D, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            SerializableFunction4<? super A, ? super B, ? super C, ? super D, ? extends R> result) {
        return aggregated(
                List.of(first, second, third, fourth),
                result,
                of -> row -> result.apply(of.first(row), of.second(row), of.third(row), of.fourth(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for five columns. */
    public <A, B, C, D, E, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            SerializableFunction5<? super A, ? super B, ? super C, ? super D, ? super E, ? extends R> result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth),
                result,
                of -> row -> result.apply(of.first(row), of.second(row), of.third(row), of.fourth(row), of.fifth(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for six columns. */
    public <A, B, C, D, E, F, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            GroupColumn<? super T, F> sixth,
            SerializableFunction6<? super A, ? super B, ? super C, ? super D, ? super E, ? super F, ? extends R>
                    result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth, sixth),
                result,
                of -> row -> result.apply(
                        of.first(row), of.second(row), of.third(row), of.fourth(row), of.fifth(row), of.sixth(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for seven columns. */
    public <A, B, C, D, E, F, G, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            GroupColumn<? super T, F> sixth,
            GroupColumn<? super T, G> seventh,
            SerializableFunction7<
                            ? super A, ? super B, ? super C, ? super D, ? super E, ? super F, ? super G, ? extends R>
                    result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth, sixth, seventh),
                result,
                of -> row -> result.apply(
                        of.first(row),
                        of.second(row),
                        of.third(row),
                        of.fourth(row),
                        of.fifth(row),
                        of.sixth(row),
                        of.seventh(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for eight columns. */
    public <A, B, C, D, E, F, G, H, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            GroupColumn<? super T, F> sixth,
            GroupColumn<? super T, G> seventh,
            GroupColumn<? super T, H> eighth,
            SerializableFunction8<
                            ? super A,
                            ? super B,
                            ? super C,
                            ? super D,
                            ? super E,
                            ? super F,
                            ? super G,
                            ? super H,
                            ? extends R>
                    result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth, sixth, seventh, eighth),
                result,
                of -> row -> result.apply(
                        of.first(row),
                        of.second(row),
                        of.third(row),
                        of.fourth(row),
                        of.fifth(row),
                        of.sixth(row),
                        of.seventh(row),
                        of.eighth(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for nine columns. */
    public <A, B, C, D, E, F, G, H, I, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            GroupColumn<? super T, F> sixth,
            GroupColumn<? super T, G> seventh,
            GroupColumn<? super T, H> eighth,
            GroupColumn<? super T, I> ninth,
            SerializableFunction9<
                            ? super A,
                            ? super B,
                            ? super C,
                            ? super D,
                            ? super E,
                            ? super F,
                            ? super G,
                            ? super H,
                            ? super I,
                            ? extends R>
                    result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth, sixth, seventh, eighth, ninth),
                result,
                of -> row -> result.apply(
                        of.first(row),
                        of.second(row),
                        of.third(row),
                        of.fourth(row),
                        of.fifth(row),
                        of.sixth(row),
                        of.seventh(row),
                        of.eighth(row),
                        of.ninth(row)));
    }

    /** Works like {@link #aggregateBy(GroupColumn, GroupColumn, SerializableBiFunction)} for ten columns. */
    public <A, B, C, D, E, F, G, H, I, J, R> Dataset<R> aggregateBy(
            GroupColumn<? super T, A> first,
            GroupColumn<? super T, B> second,
            GroupColumn<? super T, C> third,
            GroupColumn<? super T, D> fourth,
            GroupColumn<? super T, E> fifth,
            GroupColumn<? super T, F> sixth,
            GroupColumn<? super T, G> seventh,
            GroupColumn<? super T, H> eighth,
            GroupColumn<? super T, I> ninth,
            GroupColumn<? super T, J> tenth,
            SerializableFunction10<
                            ? super A,
                            ? super B,
                            ? super C,
                            ? super D,
                            ? super E,
                            ? super F,
                            ? super G,
                            ? super H,
                            ? super I,
                            ? super J,
                            ? extends R>
                    result) {
        return aggregated(
                List.of(first, second, third, fourth, fifth, sixth, seventh, eighth, ninth, tenth),
                result,
                of -> row -> result.apply(
                        of.first(row),
                        of.second(row),
                        of.third(row),
                        of.fourth(row),
                        of.fifth(row),
                        of.sixth(row),
                        of.seventh(row),
                        of.eighth(row),
                        of.ninth(row),
                        of.tenth(row)));
    }

    private <R> Dataset<R> aggregated(List<GroupColumn<?, ?>> columns, Serializable result, ResultArguments.Call call) {
        CallSite site = checked("aggregateBy", (Serializable) List.of(columns, result));
        return new Dataset<>(session, new GroupedColumns(session, site, node, columns).plan(call));
    }
}
