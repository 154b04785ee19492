package io.evenkeel.aggregate;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.LongCombiner;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.lambda.SameValue;
import org.jspecify.annotations.Nullable;

/**
 * An aggregate function. It extracts an input from each value, combines the inputs into partial results in any order,
 * and converts the merged result into the final one. {@link Aggregators} provides the common functions. Immutable.
 *
 * @param <V> the value type
 * @param <R> the result type
 */
public final class Aggregator<V, R> implements GroupColumn<V, R> {

    private static final long serialVersionUID = 1L;

    private final SerializableFunction<Object, Object> input;
    private final Combiner<Object, Object> combiner;
    private final SerializableFunction<Object, Object> finish;

    /** Supplies the result for no values; null if there is none. */
    private final @Nullable SerializableSupplier<Object> empty;

    /** Whether a null input leaves the state as it is. */
    private final boolean skipsNull;

    private Aggregator(
            SerializableFunction<Object, Object> input,
            Combiner<Object, Object> combiner,
            SerializableFunction<Object, Object> finish,
            @Nullable SerializableSupplier<Object> empty,
            boolean skipsNull) {
        this.empty = empty;
        this.skipsNull = skipsNull;
        this.input = input;
        this.combiner = combiner;
        this.finish = finish;
    }

    /**
     * Returns a user-defined aggregator. {@code add} and {@code merge} may modify and return their first argument, and
     * {@code create} must return a new object. Example: {@code Aggregator.of(word -> new StringBuilder(word),
     * StringBuilder::append, StringBuilder::append, StringBuilder::toString)}.
     *
     * @param create creates the aggregation state from the first value
     * @param add adds one value to a state
     * @param merge merges two states; must be associative
     * @param finish converts the final state to the result
     * @param <A> the type of the state, which a codec must be able to serialize
     */
    public static <V, A, R> Aggregator<V, R> of(
            SerializableFunction<V, A> create,
            SerializableBiFunction<A, V, A> add,
            SerializableBiFunction<A, A, A> merge,
            SerializableFunction<A, R> finish) {
        return of(SameValue.function(), new ObjectCombiner<>(create, add, merge), finish);
    }

    /** Returns an aggregator that applies a combiner to the inputs that {@code input} extracts from the values. */
    static <V, I, A, R> Aggregator<V, R> of(
            SerializableFunction<V, I> input, Combiner<I, A> combiner, SerializableFunction<A, R> finish) {
        return new Aggregator<>(untyped(input), Combiners.untyped(combiner), untyped(finish), null, false);
    }

    /** Returns an aggregator whose combiner skips null inputs. Its result for no values is that for a single null. */
    @SuppressWarnings("NullAway") // the combiner accepts null
    static <V, R> Aggregator<V, R> skippingNull(
            SerializableFunction<? super V, ?> input, Combiner<?, ?> combiner, SerializableFunction<Object, ?> finish) {
        Combiner<Object, Object> states = Combiners.untyped(combiner);
        return new Aggregator<>(untyped(input), states, untyped(finish), () -> finish.apply(states.create(null)), true);
    }

    /** Returns this aggregator with a result for no values. */
    Aggregator<V, R> ifEmpty(SerializableSupplier<Object> result) {
        return new Aggregator<>(input, combiner, finish, result, skipsNull);
    }

    /**
     * Returns an aggregator of only the values that satisfy a predicate, like SQL's {@code FILTER (WHERE …)}. If a group
     * has none, the result is {@link #empty}.
     */
    @SuppressWarnings("NullAway") // null stands for a value that is skipped
    public <W extends V> Aggregator<W, R> where(SerializablePredicate<? super W> predicate) {
        SerializableFunction<Object, Object> extract = input;
        SerializableFunction<Object, Object> result = finish;
        if (skipsNull) {
            SerializableFunction<W, Object> selected = value -> predicate.test(value) ? extract.apply(value) : null;
            return new Aggregator<>(untyped(selected), combiner, finish, empty, true);
        } else if (combiner.equals(Combiners.counting())) {
            SerializableFunction<W, Long> counted = value -> {
                if (!predicate.test(value)) {
                    return 0L;
                }
                Object unused = extract.apply(value);
                return 1L;
            };
            Combiner<Object, Object> sum = Combiners.untyped(new LongCombiner<Long>(LongCombiner.Kind.SUM));
            return new Aggregator<>(untyped(counted), sum, finish, empty, false);
        }
        SerializableSupplier<Object> none = empty == null ? () -> null : empty;
        return skippingNull(
                (W value) -> predicate.test(value) ? OptionalStates.present(extract.apply(value)) : null,
                OptionalStates.combiner(combiner),
                state -> state == null ? none.get() : result.apply(OptionalStates.content(state)));
    }

    /**
     * Returns the result for no values: 0 for counts, and null for most other aggregators. An exception of a function
     * given to {@link #mapped} is rethrown.
     */
    @SuppressWarnings("unchecked") // the supplier returns the declared type
    public @Nullable R empty() throws Exception {
        return empty == null ? null : (R) empty.get();
    }

    /** Returns an aggregator that applies a function to each value before aggregating it. */
    public <W> Aggregator<W, R> on(SerializableFunction<? super W, ? extends V> function) {
        SerializableFunction<Object, Object> first = untyped(function);
        SerializableFunction<Object, Object> then = input;
        return new Aggregator<>(value -> then.apply(first.apply(value)), combiner, finish, empty, skipsNull);
    }

    /** Returns an aggregator that applies a function to the result of this one. */
    public <S> Aggregator<V, S> mapped(SerializableFunction<? super R, ? extends S> function) {
        SerializableFunction<Object, Object> first = finish;
        SerializableFunction<Object, Object> then = untyped(function);
        SerializableSupplier<Object> none = empty;
        return new Aggregator<>(
                input,
                combiner,
                combined -> then.apply(first.apply(combined)),
                none == null ? null : () -> then.apply(none.get()),
                skipsNull);
    }

    /** Returns the function that extracts the combiner's input from each value. */
    public SerializableFunction<Object, Object> input() {
        return input;
    }

    /** Returns the combiner of the extracted inputs. */
    public Combiner<Object, Object> combiner() {
        return combiner;
    }

    /** Returns the function that converts the final state to the result. */
    public SerializableFunction<Object, Object> finish() {
        return finish;
    }

    @SuppressWarnings("unchecked") // the values have the user's declared types; a plan holds functions of Object
    private static SerializableFunction<Object, Object> untyped(SerializableFunction<?, ?> function) {
        return (SerializableFunction<Object, Object>) function;
    }
}
