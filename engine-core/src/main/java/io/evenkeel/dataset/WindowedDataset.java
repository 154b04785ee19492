package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableFunction3;
import io.evenkeel.function.SerializableFunction4;
import io.evenkeel.function.SerializableFunction5;
import io.evenkeel.function.SerializableFunction6;
import io.evenkeel.function.SerializableFunction7;
import io.evenkeel.internal.exec.window.WindowCall;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.plan.CallSite;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.record.Pair;
import io.evenkeel.sort.Ordering;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A dataset that is divided into ordered partitions, like SQL's {@code OVER (PARTITION BY … ORDER BY …)}. {@code select}
 * computes window functions in one pass, and passes each row with their results to a function. Example:
 *
 * <pre>{@code
 * sales.window(Sale::shop, ascending(Sale::day)).select(rank(), running(sumLong(Sale::amount)), Ranked::new)
 * }</pre>
 *
 * <p>A partition may exceed memory, and a hot one is split across tasks. Peers keep the order of the input if it has a
 * reproducible one, and are otherwise ordered by their content. The order of the result is unspecified. Immutable.
 *
 * @param <T> the row type
 */
@SuppressWarnings("unchecked") // each result has the type of its function
public final class WindowedDataset<T> {
    private final Dataset<T> rows;
    private final SerializableFunction<Object, Object> key;
    private final @Nullable SortKey order;

    /** @param key null for a single partition */
    WindowedDataset(
            Dataset<T> rows, @Nullable SerializableFunction<? super T, ?> key, @Nullable Ordering<? super T> order) {
        this.rows = rows;
        this.key = key == null
                ? new Projections.Constant<Object, Long>(0L).untyped()
                : ComparedValues.keys(key, rows.node);
        this.order = order == null ? null : SortKey.of(List.of(order), rows.node);
    }

    /** Returns the result of a function of each row and one window function. */
    public <A, R> Dataset<R> select(
            WindowFunction<? super T, A> first, SerializableBiFunction<? super T, ? super A, ? extends R> result) {
        return select(List.of(first), (T row, Object[] values) -> result.apply(row, (A) values[0]));
    }

    /** Returns the result of a function of each row and two window functions. */
    public <A, B, R> Dataset<R> select(
            WindowFunction<? super T, A> first,
            WindowFunction<? super T, B> second,
            SerializableFunction3<? super T, ? super A, ? super B, ? extends R> result) {
        return select(
                List.of(first, second), (T row, Object[] values) -> result.apply(row, (A) values[0], (B) values[1]));
    }

    /** Returns the result of a function of each row and three window functions. */
    public <A, B, C, R> Dataset<R> select(
            WindowFunction<? super T, A> first,
            WindowFunction<? super T, B> second,
            WindowFunction<? super T, C> third,
            SerializableFunction4<? super T, ? super A, ? super B, ? super C, ? extends R> result) {
        return select(
                List.of(first, second, third),
                (T row, Object[] values) -> result.apply(row, (A) values[0], (B) values[1], (C) values[2]));
    }

    /** Returns the result of a function of each row and four window functions. */
    public <A, B, C, D, R> Dataset<R> select(
            WindowFunction<? super T, A> first,
            WindowFunction<? super T, B> second,
            WindowFunction<? super T, C> third,
            WindowFunction<? super T, D> fourth,
            SerializableFunction5<? super T, ? super A, ? super B, ? super C, ? super D, ? extends R> result) {
        return select(
                List.of(first, second, third, fourth),
                (T row, Object[] values) ->
                        result.apply(row, (A) values[0], (B) values[1], (C) values[2], (D) values[3]));
    }

    /** Returns the result of a function of each row and five window functions. */
    public <A, B, C, D, E, R> Dataset<R> select(
            WindowFunction<? super T, A> first,
            WindowFunction<? super T, B> second,
            WindowFunction<? super T, C> third,
            WindowFunction<? super T, D> fourth,
            WindowFunction<? super T, E> fifth,
            SerializableFunction6<? super T, ? super A, ? super B, ? super C, ? super D, ? super E, ? extends R>
                    result) {
        return select(
                List.of(first, second, third, fourth, fifth),
                (T row, Object[] values) ->
                        result.apply(row, (A) values[0], (B) values[1], (C) values[2], (D) values[3], (E) values[4]));
    }

    /** Returns the result of a function of each row and six window functions. */
    public <A, B, C, D, E, F, R> Dataset<R> select(
            WindowFunction<? super T, A> first,
            WindowFunction<? super T, B> second,
            WindowFunction<? super T, C> third,
            WindowFunction<? super T, D> fourth,
            WindowFunction<? super T, E> fifth,
            WindowFunction<? super T, F> sixth,
            SerializableFunction7<
                            ? super T, ? super A, ? super B, ? super C, ? super D, ? super E, ? super F, ? extends R>
                    result) {
        return select(
                List.of(first, second, third, fourth, fifth, sixth),
                (T row, Object[] values) -> result.apply(
                        row, (A) values[0], (B) values[1], (C) values[2], (D) values[3], (E) values[4], (F) values[5]));
    }

    private <R> Dataset<R> select(List<WindowFunction<?, ?>> functions, SerializableBiFunction<T, Object[], R> result) {
        List<WindowCall> calls =
                functions.stream().map(function -> function.call).toList();
        Side side = new Side(rows.node, key, SameValue.function(), Optional.empty());
        WindowPlan window = new WindowPlan(side, order, calls);
        SerializableFunction<Object, Object> rowOf = window.rowOf();
        SerializableFunction<Pair<Object, Pair<Object, Object[]>>, R> ofOutput = output -> result.apply(
                (T) rowOf.apply(output.value().key()), output.value().value());
        CallSite site = rows.checked("window", (Serializable) List.of(window.functions(), ofOutput));
        return new Dataset<>(rows.session, window.plan(rows.session, site, ofOutput));
    }
}
