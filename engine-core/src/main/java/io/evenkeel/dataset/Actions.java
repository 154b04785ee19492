package io.evenkeel.dataset;

import io.evenkeel.function.SerializableBiFunction;
import io.evenkeel.function.SerializableComparator;
import io.evenkeel.function.SerializableConsumer;
import io.evenkeel.function.SerializableFunction;
import io.evenkeel.function.SerializableSupplier;
import io.evenkeel.function.SerializableToDoubleFunction;
import io.evenkeel.internal.codec.ValueCopier;
import io.evenkeel.internal.exec.aggregate.Combiner;
import io.evenkeel.internal.exec.aggregate.CombinerInputs;
import io.evenkeel.internal.exec.aggregate.Combiners;
import io.evenkeel.internal.exec.aggregate.GlobalAggregation;
import io.evenkeel.internal.exec.aggregate.MergeableAction;
import io.evenkeel.internal.exec.aggregate.ObjectCombiner;
import io.evenkeel.internal.exec.operator.BuiltInAction;
import io.evenkeel.internal.exec.operator.PartitionAction;
import io.evenkeel.internal.exec.operator.PartitionVisibility;
import io.evenkeel.internal.exec.operator.RowCount;
import io.evenkeel.internal.exec.operator.TopHeap;
import io.evenkeel.internal.exec.project.CandidateSink;
import io.evenkeel.internal.exec.project.ComparatorBound;
import io.evenkeel.internal.exec.project.DynamicFilter;
import io.evenkeel.internal.exec.project.RowWiseSink;
import io.evenkeel.internal.exec.result.DriverHeap;
import io.evenkeel.internal.exec.result.ResultBudget;
import io.evenkeel.internal.exec.result.ResultWriter;
import io.evenkeel.internal.lambda.Analysis;
import io.evenkeel.internal.lambda.LambdaAnalyzer;
import io.evenkeel.internal.lambda.PartsRead;
import io.evenkeel.internal.lambda.SameValue;
import io.evenkeel.internal.lambda.SelectedParts;
import io.evenkeel.internal.memory.ObjectSizes;
import io.evenkeel.internal.memory.RowSizes;
import io.evenkeel.internal.plan.Projections;
import io.evenkeel.internal.record.DetachedRows;
import io.evenkeel.internal.record.PulledRows;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.record.Sink;
import io.evenkeel.operator.TaskContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The per-partition part of each action. Stateless. */
final class Actions {

    private static final int CHECK_EVERY = 1 << 12;

    /** The least size of a row in a top-n heap. */
    private static final int HEAP_ENTRY_BYTES = 64;

    private Actions() {}

    static <T> PartitionAction<T, List<T>> collect() {
        DriverHeap driver = DriverHeap.current();
        return new BuiltInAction<>((rows, context) -> {
            ResultWriter<T> collected = new ResultWriter<>(context.codecs(), driver);
            rows.forEachRemaining(row -> {
                collected.add(lasting(row));
                return true;
            });
            return collected.finish();
        });
    }

    static <T> PartitionAction<T, Long> count() {
        PartitionAction<T, Long> counting = PartitionAction.ofAnyPartitions(List.of(), (rows, context) -> {
            RowCount count = new RowCount();
            rows.forEachRemaining(count.typed());
            return count.rows();
        });
        return new MergeableAction<>(counting, null, null);
    }

    /** Works like {@link #count}, but preserves the planned partitions for callers that need the count of each. */
    static <T> PartitionAction<T, Long> countEach() {
        PartitionAction<T, Long> counting = count();
        return (rows, context) -> counting.run(rows, context);
    }

    static <T> PartitionAction<T, List<T>> take(int most) {
        DriverHeap driver = DriverHeap.current();
        return (rows, context) -> {
            ResultWriter<T> taken = new ResultWriter<>(context.codecs(), driver);
            if (most > 0) {
                rows.forEachRemaining(row -> {
                    taken.add(lasting(row));
                    return taken.size() < most;
                });
            }
            return taken.finish();
        };
    }

    /**
     * Returns the rows with the smallest keys, sorted. A scan decodes only the key of a row that cannot be among them.
     *
     * @param key a pure function of a row
     */
    @SuppressWarnings("unchecked") // the scan passes the function's own results back
    static <T, K> PartitionAction<T, List<T>> smallest(
            int most, SerializableFunction<? super T, ? extends K> key, SerializableComparator<? super K> order) {
        DriverHeap driver = DriverHeap.current();
        return PartitionAction.ofAnyPartitions((rows, context) -> {
            ResultBudget budget = new ResultBudget("the result of one partition", driver.bytes());
            TopHeap<K, T> heap = new TopHeap<>(most, order);
            Sink<T> sink = row -> {
                if (most > 0 && heap.admits(key.apply(row))) {
                    if (!heap.isFull()) {
                        budget.allocate(HEAP_ENTRY_BYTES + Math.max(0, ObjectSizes.flat(row)));
                    }
                    T copy = ValueCopier.retained(row);
                    heap.add(key.apply(copy), copy);
                }
                return true;
            };
            SerializableFunction<Object, Object> compared =
                    key instanceof SameValue ? comparedParts(order) : Projections.untyped(key);
            rows.forEachRemaining(
                    compared == null
                            ? sink
                            : new CandidateSink(
                                    sink,
                                    new DynamicFilter(
                                            compared,
                                            found -> heap.admits((K) found),
                                            new ComparatorBound(order, heap::bound))));
            ResultWriter<T> smallest = new ResultWriter<>(context.codecs(), driver);
            heap.sorted().forEach(smallest::add);
            return smallest.finish();
        });
    }

    /** Returns the function from a row to the fields that a comparator reads; null if the comparator is impure. */
    private static @Nullable SerializableFunction<Object, Object> comparedParts(SerializableComparator<?> order) {
        Analysis analysis = LambdaAnalyzer.analyze(order, null);
        return analysis.isPure() ? new SelectedParts(analysis.read(PartsRead.ALL)) : null;
    }

    /** Reduces a partition to a list of one row, or to an empty list if it has no rows. */
    @SuppressWarnings("unchecked") // rows are combined to such as they are
    static <T> PartitionAction<T, List<T>> reduce(SerializableBiFunction<T, T, T> function) {
        return (PartitionAction<T, List<T>>) (PartitionAction<?, ?>) combine(
                SameValue.function(), Combiners.untyped(new ObjectCombiner<T, T>(row -> row, function, function)));
    }

    /** Aggregates a partition to a list of one state, or to an empty list if it has no rows. */
    @SuppressWarnings("NullAway") // rows may be null
    static PartitionAction<Object, List<Object>> combine(
            SerializableFunction<Object, Object> input, Combiner<Object, Object> combiner) {
        List<SerializableFunction<Object, Object>> readers = CombinerInputs.readers(combiner);
        PartitionAction<Object, List<Object>> combining =
                PartitionAction.ofAnyPartitions(readers == null ? null : ofInput(input, readers), (rows, context) -> {
                    GlobalAggregation group = new GlobalAggregation(input, combiner);
                    rows.forEachRemaining(group);
                    return group.combined();
                });
        return new MergeableAction<>(combining, input, combiner);
    }

    /** Returns each function composed with {@code input}, and a function that only calls {@code input}. */
    private static List<SerializableFunction<Object, Object>> ofInput(
            SerializableFunction<Object, Object> input, List<SerializableFunction<Object, Object>> functions) {
        List<SerializableFunction<Object, Object>> all = new ArrayList<>();
        functions.forEach(function -> all.add(Projections.inTurn(input, function)));
        all.add(Projections.inTurn(input, new Projections.Constant<>(1L).untyped()));
        return all;
    }

    /** Aggregates the rows of a task to a list of exactly one value. Immutable. */
    record Aggregate<T, A>(
            SerializableSupplier<A> zero, SerializableBiFunction<A, ? super T, A> add, PartitionVisibility sight)
            implements PartitionAction<T, List<A>> {

        @Override
        public String whyPartitionsMatter() {
            return "aggregate " + ZeroValues.NOT_NEUTRAL;
        }

        @Override
        @SuppressWarnings("unchecked") // rows are combined to what the functions give
        public List<A> run(Records<T> rows, TaskContext context) throws Exception {
            SerializableBiFunction<A, A, A> neverMerged = (first, second) -> first;
            GlobalAggregation group = new GlobalAggregation(
                    SameValue.function(), Combiners.untyped(ObjectCombiner.from(zero, add, neverMerged)));
            rows.forEachRemaining(group);
            return new ArrayList<>(
                    group.combined().isEmpty() ? Collections.singletonList(zero.get()) : (List<A>) group.combined());
        }
    }

    static <T> PartitionAction<T, Boolean> forEach(SerializableConsumer<? super T> function) {
        PartitionAction<T, Boolean> calling = PartitionAction.ofAnyPartitions((rows, context) -> {
            int[] sinceCheck = {0};
            Sink<T> each = row -> {
                if (++sinceCheck[0] == CHECK_EVERY) {
                    sinceCheck[0] = 0;
                    context.checkCancelled();
                }
                function.accept(row);
                return true;
            };
            rows.forEachRemaining(RowWiseSink.calling(each, function));
            return true;
        });
        return new MergeableAction<>(calling, function, null);
    }

    static <T> PartitionAction<T, Boolean> forEachPartition(SerializableConsumer<? super Iterator<T>> function) {
        return (rows, context) -> {
            function.accept(new PulledRows<>(rows));
            return true;
        };
    }

    /** Counts the values in each bucket, ignoring values outside the bounds. */
    static <T> PartitionAction<T, long[]> histogram(
            SerializableToDoubleFunction<? super T> number, HistogramBounds bounds) {
        return PartitionAction.ofAnyPartitions((rows, context) -> {
            long[] counts = new long[bounds.ranges()];
            Sink<T> each = row -> {
                int range = bounds.rangeOf(number.applyAsDouble(row));
                if (range >= 0) {
                    counts[range]++;
                }
                return true;
            };
            rows.forEachRemaining(RowWiseSink.calling(each, number));
            return counts;
        });
    }

    /** Returns a row that is safe to retain: the values of a group are copied. */
    @SuppressWarnings({"unchecked", "NullAway"}) // a copy is of the row's type, as users see it; rows may be null
    private static <T> T lasting(T row) {
        return (T) DetachedRows.detach(row);
    }

    /**
     * Returns the action that answers with the estimated heap size of a part of each row. It reads whole rows, so that
     * its job prunes no shuffle that later ones share.
     */
    static PartitionAction<Object, Long> measure(SerializableFunction<Object, Object> part) {
        return (rows, context) -> {
            RowSizes sizes = new RowSizes(new ObjectSizes());
            rows.forEachRemaining(row -> {
                sizes.add(part.apply(row));
                return true;
            });
            return sizes.bytes();
        };
    }
}
