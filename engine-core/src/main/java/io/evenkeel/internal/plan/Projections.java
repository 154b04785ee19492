package io.evenkeel.internal.plan;

import io.evenkeel.function.Partitioner;
import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializablePredicate;
import io.evenkeel.internal.codec.NaturalOrder;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.operator.FlatMapOperator;
import io.evenkeel.internal.lambda.FunctionReads;
import io.evenkeel.internal.lambda.FunctionUse;
import io.evenkeel.internal.lambda.PairOfFunctions;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.record.Pair;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The functions that extract keys and values from rows. They are named records, so that they can be recognized. */
public final class Projections {

    private Projections() {}

    /** No key. */
    public record NoKey<T>() implements SerializableFunction<T, Object> {
        @Override
        @SuppressWarnings("NullAway") // the codecs treat null like any other key
        public Object apply(T row) {
            return null;
        }
    }

    /** Returns the same value for every row. */
    public record Constant<T, R extends Serializable>(R constant) implements SerializableFunction<T, R> {
        @Override
        public R apply(T row) {
            return constant;
        }

        /** Returns this function with an untyped result. */
        public SerializableFunction<T, Object> untyped() {
            return Projections.untyped(this);
        }
    }

    /** The key of a pair. */
    public record PairKey<K, V>() implements SerializableFunction<Pair<K, V>, K> {
        @Override
        public K apply(Pair<K, V> row) {
            return row.key();
        }
    }

    /** The value of a pair. */
    public record PairValue<K, V>() implements SerializableFunction<Pair<K, V>, V> {
        @Override
        public V apply(Pair<K, V> row) {
            return row.value();
        }
    }

    /** The maximum number of nested functions, which the JIT compiles as one unit; further ones go into a list. */
    private static final int MOST_NESTED = 8;

    /** Composes two functions. Loops can compose thousands, which would overflow the stack if nested. */
    public static <A, B, C> SerializableFunction<A, C> inTurn(
            SerializableFunction<? super A, ? extends B> first, SerializableFunction<? super B, C> second) {
        if (first instanceof SameValue) {
            return untyped(second);
        } else if (second instanceof SameValue) {
            return untyped(first);
        }
        if (first instanceof InTurn<?, ?> several) {
            List<SerializableFunction<Object, Object>> functions = new ArrayList<>(several.functions());
            functions.add(untyped(second));
            return new InTurn<>(functions);
        }
        int length = first instanceof Then<?, ?, ?> nested ? nested.length() + 1 : 2;
        return length <= MOST_NESTED
                ? new Then<>(first, second, length)
                : new InTurn<>(List.of(untyped(first), untyped(second)));
    }

    /** Returns the functions that {@link #inTurn} has composed, in order; none for the identity. */
    public static List<SerializableFunction<Object, Object>> steps(SerializableFunction<?, ?> function) {
        List<SerializableFunction<Object, Object>> steps = new ArrayList<>();
        if (function instanceof Then<?, ?, ?> both) {
            steps.addAll(steps(both.first()));
            steps.addAll(steps(both.second()));
        } else if (function instanceof InTurn<?, ?> several) {
            several.functions().forEach(step -> steps.addAll(steps(step)));
        } else if (!(function instanceof SameValue)) {
            steps.add(untyped(function));
        }
        return steps;
    }

    /** Two composed functions; the length includes those nested in the first. */
    private record Then<A, B, C>(
            SerializableFunction<? super A, ? extends B> first, SerializableFunction<? super B, C> second, int length)
            implements SerializableFunction<A, C> {

        @Override
        public C apply(A row) throws Exception {
            return second.apply(first.apply(row));
        }
    }

    /** Any number of functions. */
    private record InTurn<A, C>(List<SerializableFunction<Object, Object>> functions)
            implements SerializableFunction<A, C> {

        @Override
        @SuppressWarnings("unchecked") // each function accepts the result of the previous one
        public C apply(A row) throws Exception {
            Object value = row;
            for (SerializableFunction<Object, Object> function : functions) {
                value = function.apply(value);
            }
            return (C) value;
        }
    }

    /** Key and value of a row as a pair. */
    public record ToPair<T, K, V>(SerializableFunction<? super T, K> key, SerializableFunction<? super T, V> value)
            implements SerializableFunction<T, Pair<K, V>>, PairOfFunctions {
        @Override
        public SerializableFunction<Object, Object> first() {
            return untyped(key);
        }

        @Override
        public SerializableFunction<Object, Object> second() {
            return untyped(value);
        }

        @Override
        public Pair<K, V> apply(T row) throws Exception {
            return new Pair<>(key.apply(row), value.apply(row));
        }
    }

    /** Key and each of many values of a row as pairs. */
    public record ToPairs<T, K, V>(
            SerializableFunction<? super T, K> key, SerializableFunction<? super T, ? extends Iterable<V>> values)
            implements SerializableFunction<T, Iterable<Pair<K, V>>>, FlatMapOperator.DeclaredReads {
        @Override
        public PartsRead partsRead(PartsRead ofOutput) {
            return FunctionReads.of(key)
                    .read(ofOutput.key())
                    .and(FunctionReads.of(values).read(PartsRead.ofEach(ofOutput.value())));
        }

        @Override
        public Iterable<Pair<K, V>> apply(T row) throws Exception {
            K keyOfRow = key.apply(row);
            Iterable<V> valuesOfRow = values.apply(row);
            return () -> {
                Iterator<V> each = valuesOfRow.iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return each.hasNext();
                    }

                    @Override
                    public Pair<K, V> next() {
                        return new Pair<>(keyOfRow, each.next());
                    }
                };
            };
        }
    }

    /** Combines a copy of the zero value with each value. */
    public record Fold<V>(V zero, SerializableBiFunction<V, V, V> function) implements SerializableFunction<V, V> {
        @Override
        public V apply(V value) throws Exception {
            return function.apply(ValueCopier.copy(zero), value);
        }
    }

    /** Tests whether a pair's key is between two bounds, in natural order. */
    public record KeyInRange<K, V>(K lower, K upper) implements SerializablePredicate<Pair<K, V>> {
        @Override
        public boolean test(Pair<K, V> pair) {
            return NaturalOrder.nullsFirst().compare(lower, pair.key()) <= 0
                    && NaturalOrder.nullsFirst().compare(pair.key(), upper) <= 0;
        }
    }

    /** Returns the user functions that a function consists of: itself, unless it is one of this class. */
    public static List<Object> userFunctions(Object function) {
        List<?> parts;
        if (function instanceof Then<?, ?, ?> then) {
            parts = List.of(then.first(), then.second());
        } else if (function instanceof InTurn<?, ?> several) {
            parts = several.functions();
        } else if (function instanceof ToPair<?, ?, ?> pair) {
            parts = List.of(pair.key(), pair.value());
        } else if (function instanceof ToPairs<?, ?, ?> pairs) {
            parts = List.of(pairs.key(), pairs.values());
        } else if (function instanceof FunctionUse<?, ?> use) {
            parts = List.of(use.function());
        } else if (function instanceof Fold<?> fold) {
            parts = List.of(fold.function());
        } else {
            boolean isBuiltIn = function instanceof SameValue
                    || (function instanceof Record && function.getClass().getEnclosingClass() == Projections.class);
            return isBuiltIn ? List.of() : List.of(function);
        }
        return parts.stream().flatMap(part -> userFunctions(part).stream()).toList();
    }

    /** Casts a function to other types. */
    @SuppressWarnings("unchecked") // values have the user's declared types; a plan holds functions of Object
    public static <A, B> SerializableFunction<A, B> untyped(SerializableFunction<?, ?> function) {
        return (SerializableFunction<A, B>) function;
    }

    /** Casts a two-argument function to other types. */
    @SuppressWarnings("unchecked")
    public static <A, B, R> SerializableBiFunction<A, B, R> untypedPair(SerializableBiFunction<?, ?, ?> function) {
        return (SerializableBiFunction<A, B, R>) function;
    }

    /** Casts a partitioner to another key type. */
    @SuppressWarnings("unchecked")
    public static Partitioner<Object> untyped(Partitioner<?> partitioner) {
        return (Partitioner<Object>) partitioner;
    }
}
