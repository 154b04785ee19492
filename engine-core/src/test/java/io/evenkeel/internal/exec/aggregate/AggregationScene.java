package io.evenkeel.internal.exec.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.config.Configuration;
import io.evenkeel.internal.codec.CodecRegistry;
import io.evenkeel.internal.codec.CodecSettings;
import io.evenkeel.internal.codec.RowType;
import io.evenkeel.internal.codegen.ColumnRules;
import io.evenkeel.internal.exec.project.BatchReader;
import io.evenkeel.internal.memory.MemoryLease;
import io.evenkeel.internal.memory.Unspillable;
import io.evenkeel.internal.record.Records;
import io.evenkeel.internal.spill.SpillScene;
import io.evenkeel.internal.vector.Batch;
import io.evenkeel.internal.vector.BatchBuilder;
import io.evenkeel.internal.vector.BatchSource;
import io.evenkeel.internal.vector.PairBatchBuilder;
import io.evenkeel.record.Pair;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Runs the steps of an aggregation in a task with a given amount of memory, which other consumers ask for now and then. */
@SuppressWarnings("NullAway") // keys, values and states may be null
final class AggregationScene implements AutoCloseable {

    static final long PLENTY = 256 << 20;

    /** Keeps all values in order, and modifies its first argument. */
    static final Combiner<Object, Object> COLLECTING = Combiners.untyped(new ObjectCombiner<Object, List<Object>>(
            value -> new ArrayList<>(Collections.singletonList(value)),
            (list, value) -> {
                list.add(value);
                return list;
            },
            (first, second) -> {
                first.addAll(second);
                return first;
            }));

    private static final CodecRegistry CODECS =
            new CodecRegistry(AggregationScene.class.getClassLoader(), CodecSettings.from(Configuration.empty()));

    final SpillScene task;

    /** The buffered rows that were reported as failed. */
    final List<Object> failedRows = new ArrayList<>();

    /** Whether rows arrive in columns, as they do from pure functions. */
    boolean feedsBatches;

    /** Whether the last final step had merged nothing at the end of its input. */
    boolean wasMergedLazily;

    /** Whether the states of the last single step were words at the end of its input. */
    boolean storedRows;

    /** Whether another consumer holds all free memory while the result of the final step is read. */
    boolean starvesResult;

    private final AggregationContext context;
    private final long memoryBytes;
    private final Random random;
    private final int pressureInterval;

    /** @param pressureInterval all memory is asked for at one in this many rows; 0 for never */
    AggregationScene(Path directory, long memoryBytes, Random random, int pressureInterval) throws IOException {
        this.task = new SpillScene(directory, memoryBytes, SpillScene.small(3), SpillScene.anyPages(random));
        this.context = context(new ColumnRules(true, true, true, false, false));
        this.memoryBytes = memoryBytes;
        this.random = random;
        this.pressureInterval = pressureInterval;
    }

    AggregationScene(Path directory, long memoryBytes) throws IOException {
        this(directory, memoryBytes, new Random(0), 0);
    }

    private AggregationContext context(ColumnRules rules) {
        return new AggregationContext(CODECS, rules, task.context(), () -> {}, failedRows::add);
    }

    private void press() throws IOException {
        if (pressureInterval > 0 && random.nextInt(pressureInterval) == 0) {
            task.takeAllAndGiveBack();
        }
    }

    /** Returns the pairs of keys and states that the partial step emits. */
    List<Pair<Object, Object>> partial(
            Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows, long maxBytes) throws Exception {
        List<Pair<Object, Object>> emitted = new ArrayList<>();
        PartialOutput output = new PartialOutput() {
            @Override
            public int reducers() {
                return 1;
            }

            @Override
            public void write(Batch pairs) throws IOException {
                for (int row = 0; row < pairs.size(); row++) {
                    write(pairs.keys().value(row), pairs.values().value(row));
                }
            }

            @Override
            public void write(Object key, Object state) throws IOException {
                press();
                emitted.add(new Pair<>(key, state));
            }
        };
        try (HashAggregation aggregation = HashAggregation.partial(combiner, context, output, maxBytes)) {
            feed(aggregation, combiner, rows, context);
        }
        return emitted;
    }

    /** Returns the batches that the partial step writes for 100 reducers if rows may bypass it. */
    List<Batch> partialWithBypass(Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows) throws Exception {
        List<Batch> written = new ArrayList<>();
        PartialOutput output = new PartialOutput() {
            @Override
            public int reducers() {
                return 100;
            }

            @Override
            public void write(Batch pairs) {
                Batch copy = new Batch(pairs.rowType());
                copy.recode(pairs);
                written.add(copy);
            }

            @Override
            public void write(Object key, Object state) throws IOException {
                written.add(
                        batchesOf(List.of(new Pair<>(key, state)).iterator()).next());
            }
        };
        try (HashAggregation aggregation = HashAggregation.partial(combiner, context, output, memoryBytes / 2)) {
            feed(aggregation, combiner, rows, context(ColumnRules.DEFAULT));
        }
        return written;
    }

    /** Runs the final step on such batches. */
    List<Pair<Object, Object>> mergeWithRawInputs(Combiner<Object, Object> combiner, List<Batch> batches)
            throws Exception {
        Iterator<Batch> next = batches.iterator();
        try (HashAggregation aggregation =
                HashAggregation.spilling(HashAggregation.Step.FINAL_WITH_RAW_INPUTS, combiner, context)) {
            aggregation.merge(() -> next.hasNext() ? next.next() : null);
            aggregation.finish();
            return read(aggregation);
        }
    }

    List<Pair<Object, Object>> single(Combiner<Object, Object> combiner, Iterable<Pair<Object, Object>> rows)
            throws Exception {
        try (HashAggregation aggregation = HashAggregation.spilling(HashAggregation.Step.SINGLE, combiner, context)) {
            feed(aggregation, combiner, rows, context);
            storedRows = aggregation.storesRows();
            return read(aggregation);
        }
    }

    private void feed(
            HashAggregation aggregation,
            Combiner<Object, Object> combiner,
            Iterable<Pair<Object, Object>> rows,
            AggregationContext context)
            throws Exception {
        AggregationInput input = new AggregationInput(
                aggregation, row -> ((Pair<?, ?>) row).key(), row -> ((Pair<?, ?>) row).value(), combiner, context);
        try {
            if (feedsBatches) {
                new BatchReader(batchesOf(rows.iterator())).forEachRemaining(input);
            } else {
                for (Pair<Object, Object> row : rows) {
                    press();
                    input.accept(row);
                }
            }
            input.finish();
        } catch (Exception e) {
            input.release();
            throw e;
        }
    }

    private static BatchSource batchesOf(Iterator<Pair<Object, Object>> rows) {
        PairBatchBuilder pairs = new PairBatchBuilder(BatchBuilder.ofKeys(CODECS), BatchBuilder.ofValues(CODECS));
        return () -> {
            pairs.clear();
            while (rows.hasNext() && !pairs.isFull()) {
                Pair<Object, Object> row = rows.next();
                pairs.add(row.key(), row.value());
            }
            return pairs.size() == 0 ? null : pairs.build();
        };
    }

    /** Runs the final step on pairs of keys and states, in small batches whose types widen as the pairs require. */
    List<Pair<Object, Object>> merge(Combiner<Object, Object> combiner, List<Pair<Object, Object>> states)
            throws Exception {
        return merge(combiner, states, 0);
    }

    /** @param bufferBytes unless it is 0, the states have one type and are merged by partition */
    List<Pair<Object, Object>> merge(
            Combiner<Object, Object> combiner, List<Pair<Object, Object>> states, long bufferBytes) throws Exception {
        RowType stateType = new GroupTable(combiner, CODECS).stateType();
        BatchBuilder keys = BatchBuilder.ofKeys(CODECS);
        BatchBuilder values = stateType == null ? BatchBuilder.ofValues(CODECS) : BatchBuilder.of(CODECS, stateType);
        Iterator<Pair<Object, Object>> next = states.iterator();
        try (HashAggregation aggregation = HashAggregation.spilling(HashAggregation.Step.FINAL, combiner, context)) {
            BatchSource input = () -> {
                keys.clear();
                values.clear();
                for (int left = random.nextInt(50); left >= 0 && next.hasNext(); left--) {
                    press();
                    Pair<Object, Object> pair = next.next();
                    keys.add(pair.key());
                    values.add(pair.value());
                }
                return keys.size() == 0 ? null : Batch.pairs(keys.build(), values.build());
            };
            if (bufferBytes == 0) {
                aggregation.merge(input);
            } else {
                keys.widen(states.get(0).key());
                values.widen(states.get(0).value());
                aggregation.mergeByPartition(input, RowType.pair(keys.rowType(), values.rowType()), bufferBytes);
            }
            wasMergedLazily = aggregation.groups() == 0 && spills() == 0;
            aggregation.finish();
            try (MemoryLease other = task.memory().lease(new Unspillable("next operator"))) {
                if (starvesResult) {
                    other.growUpTo(memoryBytes - task.memory().heldBytes());
                }
                return read(aggregation);
            }
        }
    }

    @SuppressWarnings("unchecked") // the result consists of pairs
    private List<Pair<Object, Object>> read(HashAggregation aggregation) throws Exception {
        List<Pair<Object, Object>> result = new ArrayList<>();
        Records<Object> rows = AggregatedRows.of(aggregation);
        rows.forEachRemaining(row -> {
            press();
            return result.add((Pair<Object, Object>) row);
        });
        assertThat(rows.tryAdvance(row -> true)).isFalse();
        return result;
    }

    long spills() {
        return task.counters().snapshot(0).spills();
    }

    /** Aggregates rows one by one in a hash map. */
    static Map<Object, Object> expected(Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows)
            throws Exception {
        Map<Object, Object> states = new HashMap<>();
        for (Pair<Object, Object> row : rows) {
            states.put(
                    row.key(),
                    states.containsKey(row.key())
                            ? combiner.add(states.get(row.key()), row.value())
                            : combiner.create(row.value()));
        }
        return states;
    }

    /** Returns a state for each row. */
    static List<Pair<Object, Object>> states(Combiner<Object, Object> combiner, List<Pair<Object, Object>> rows)
            throws Exception {
        List<Pair<Object, Object>> states = new ArrayList<>();
        for (Pair<Object, Object> row : rows) {
            states.add(new Pair<>(row.key(), combiner.create(row.value())));
        }
        return states;
    }

    /** Returns pairs as a map, and asserts that no key occurs twice. */
    static Map<Object, Object> byKey(List<Pair<Object, Object>> pairs) {
        Map<Object, Object> map = new HashMap<>();
        pairs.forEach(pair -> map.put(pair.key(), pair.value()));
        assertThat(map.size()).as("distinct keys").isEqualTo(pairs.size());
        return map;
    }

    @Override
    public void close() throws IOException {
        task.assertNothingLeft();
        task.close();
    }
}
